# Debian packages for each purpose (Debian 12 and 13). conf/packages.sh installs
# the missing ones.
BUILD_PACKAGES = gcc libc6-dev make protobuf-c-compiler libprotobuf-c-dev libzmq3-dev \
	liblmdb-dev libsodium-dev nettle-dev libevent-dev libconfuse-dev \
	libjansson-dev libqrencode-dev libhpdf-dev libpng-dev libxlsxwriter-dev \
	libexpat1-dev libzip-dev libseccomp-dev libssl-dev libcurl4-openssl-dev libpq-dev \
	libsqlite3-dev libutf8proc-dev zlib1g-dev libzint-dev gettext procps \
	bootstrap-icons fonts-inter-variable
CHECK_PACKAGES = libcmocka-dev libglpk-dev ccache clang shellcheck systemd curl mandoc binutils \
	time \
	openssl openssh-server fonts-liberation fonts-dejavu-core \
	poppler-utils unzip zbar-tools librsvg2-bin \
	golang-go golang-golang-x-mod-dev chromium chromium-headless-shell python3 postgresql \
	python3-jsonschema iproute2 firefox-esr \
	python3-markdown-it jq sqlite3 dosfstools fusefat exfatprogs exfat-fuse fuse3 valgrind \
	$(NPM_PACKAGE) $(BENCH_TOOL_PACKAGES) $(LINT_PACKAGES) $(RELEASED_PACKAGES)
# openssh-server and postgresql also start the machine's own servers, where systemd runs:
# systemctl disable --now ssh postgresql
# tests/net/inbox/tools.sh unpacks Debian's two inventory agents, which need these Perl modules
BENCH_TOOL_PACKAGES = busybox lftp libwww-perl libnet-ip-perl libuniversal-require-perl \
	libfile-which-perl libxml-treepp-perl libxml-simple-perl libtext-template-perl \
	libproc-daemon-perl libhttp-daemon-perl libyaml-tiny-perl libparse-edid-perl
# version 19 is the one that both Debian 12 and 13 have
LINT_PACKAGES = clang-format-19 clang-tidy-19 flake8 eslint
DEMO_PACKAGES = curl jq python3
# for the browser tests; Debian's Node.js is installed only if the machine has no other
NPM_PACKAGE = $(if $(shell command -v npm),,npm)
SCREENSHOT_PACKAGES = pngquant
FUZZ_PACKAGES = clang libclang-rt-dev
COVERAGE_PACKAGES = gcovr
# what released versions were built with, and this one is not
RELEASED_PACKAGES = libsmartcols-dev
DEB_PACKAGES = build-essential debhelper
# make deb ARCH=arm64 compiles for another architecture than that of the machine
ifdef ARCH
BUILD_PACKAGES := $(patsubst %-dev,%-dev:$(ARCH),$(BUILD_PACKAGES))
DEB_PACKAGES += crossbuild-essential-$(ARCH)
endif
REPO_PACKAGES = systemd-container mmdebstrap apt-utils gnupg
INSTALLED_PACKAGES = $(REPO_PACKAGES) iproute2 lintian python3
BENCH_PACKAGES = libczmq-dev postgresql iproute2 procps
