# Debian packages for each purpose (Debian 12 and 13). conf/packages.sh installs
# the missing ones.
required = $(shell awk '$$1 == "$(1)" { print $$2 }' conf/packages.tsv)
BUILD_PACKAGES := $(call required,build) $(if $(CORE),,$(call required,workshop))
DEMO_PACKAGES = $(call required,demo)
CHECK_PACKAGES = $(DEMO_PACKAGES) $(call required,check)
CHECK_ALL_PACKAGES = $(CHECK_PACKAGES) ccache clang-22 shellcheck systemd mandoc time \
	openssh-server fonts-dejavu-core zbar-tools librsvg2-bin \
	golang-go golang-golang-x-mod-dev chromium chromium-headless-shell postgresql \
	iproute2 nftables firefox-esr git strace qpdf \
	python3-markdown-it dosfstools fusefat exfatprogs exfat-fuse btrfs-progs fuse3 valgrind \
	$(PROMTOOL_PACKAGE) $(BENCH_TOOL_PACKAGES) $(LINT_PACKAGES)
# tests/net/import/inbox-tools.sh unpacks Debian's inventory agents, which need these Perl modules
BENCH_TOOL_PACKAGES = busybox lftp libwww-perl libnet-ip-perl libuniversal-require-perl \
	libfile-which-perl libxml-treepp-perl libxml-simple-perl libtext-template-perl \
	libproc-daemon-perl libhttp-daemon-perl libyaml-tiny-perl libparse-edid-perl
# Debian 12 and 13 both have version 22. tests/web/install.sh installs ESLint.
LINT_PACKAGES = clang-format-22 clang-tidy-22 flake8
# Debian 12 has promtool only in the package of the server
PROMTOOL_PACKAGE = $(if $(shell grep -s '^12' /etc/debian_version),prometheus,promtool)
SCREENSHOT_PACKAGES = pngquant
FUZZ_PACKAGES = clang-22 libclang-rt-22-dev
COVERAGE_PACKAGES = gcovr
DEB_PACKAGES = build-essential debhelper
DIST_PACKAGES = patchelf xz-utils libzbar0
# The packages only suggest libzbar0, because its own recommendations include ImageMagick.
# make install-deb installs it without them. After Debian 13, util-linux-extra has the program sg.
RUNTIME_PACKAGES = fonts-dejavu-core fonts-liberation less libzbar0 pkexec util-linux-extra
# make deb ARCH=arm64 compiles for another architecture than that of the machine
ifdef ARCH
BUILD_PACKAGES := $(patsubst %-dev,%-dev:$(ARCH),$(BUILD_PACKAGES)) pkgconf:$(ARCH)
DEB_PACKAGES += crossbuild-essential-$(ARCH)
endif
REPO_PACKAGES = systemd-container mmdebstrap apt-utils gnupg
INSTALLED_PACKAGES = $(REPO_PACKAGES) iproute2 lintian python3 curl podman buildah runc \
	chromium chromium-headless-shell
BENCH_PACKAGES = postgresql iproute2 procps

# The defaults are Debian's paths. The icons and FONT are compiled in; PDF files use the two other
# fonts if they are installed. The file of Inter has different names in Debian 12 and 13.
ICONS ?= /usr/share/bootstrap-icons/svg
# A sub-make chooses between these paths again, because its parent may have installed the font.
DEBIAN_FONTS = $(addprefix /usr/share/fonts/truetype/inter-vf/Inter,-roman.var.ttf Variable.ttf)
ifeq ($(filter-out $(DEBIAN_FONTS),$(FONT)),)
FONT := $(firstword $(wildcard $(DEBIAN_FONTS)) $(lastword $(DEBIAN_FONTS)))
endif
LIBERATION_FONTS ?= /usr/share/fonts/truetype/liberation
DEJAVU_FONTS ?= /usr/share/fonts/truetype/dejavu
PKG_CONFIG ?= pkg-config
# Recent versions of protobuf-c provide only a plugin for protoc.
PROTOC ?= $(if $(shell command -v protoc-c),protoc-c,protoc)
# conf/packages.sh looks for these.
export ICONS FONT LIBERATION_FONTS PKG_CONFIG
PACKAGES = V='$(V)' CC='$(CC)' conf/packages.sh
