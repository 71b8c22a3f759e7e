/*
 * The lists of system calls were found with strace on the running programs, and by reading what
 * glibc does when memory is short, a name is resolved or a thread starts. Other calls fail as on a
 * kernel that does not have them, because name service modules (nsswitch.conf) and newer libraries
 * try additional ones.
 */
#include "daemon/common/sandbox.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <linux/landlock.h>
#include <seccomp.h>

#if defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(undefined_behavior_sanitizer)
#define SANDBOX_SANITIZED
#endif
#endif
#ifdef __SANITIZE_ADDRESS__
#define SANDBOX_SANITIZED
#endif

#ifndef SANDBOX_SANITIZED

/* --- seccomp --- */

#ifndef SYS_SECCOMP
#define SYS_SECCOMP 1          /* from linux/signal.h, which conflicts with the header of glibc */
#endif

#define LIST_END (-10000)      /* no system call; libseccomp's pseudo numbers are different */

/* What every process needs: event loop, heap, threads, open sockets. */
static const int calls_base[] = {
	SCMP_SYS(read), SCMP_SYS(readv), SCMP_SYS(write), SCMP_SYS(writev), SCMP_SYS(close),
	SCMP_SYS(recvfrom), SCMP_SYS(recvmsg), SCMP_SYS(sendto), SCMP_SYS(sendmsg),
	SCMP_SYS(epoll_create1), SCMP_SYS(epoll_create), SCMP_SYS(epoll_ctl),
	SCMP_SYS(epoll_wait), SCMP_SYS(epoll_pwait), SCMP_SYS(epoll_pwait2), SCMP_SYS(poll),
	SCMP_SYS(ppoll), SCMP_SYS(eventfd2), SCMP_SYS(pipe2), SCMP_SYS(timerfd_create),
	SCMP_SYS(timerfd_settime), SCMP_SYS(clock_gettime), SCMP_SYS(clock_getres),
	SCMP_SYS(clock_nanosleep), SCMP_SYS(gettimeofday), SCMP_SYS(time), SCMP_SYS(nanosleep),
	SCMP_SYS(setitimer), SCMP_SYS(alarm), SCMP_SYS(getrandom), SCMP_SYS(munmap),
	SCMP_SYS(mremap), SCMP_SYS(madvise), SCMP_SYS(mlock), SCMP_SYS(munlock), SCMP_SYS(brk),
	SCMP_SYS(futex), SCMP_SYS(set_robust_list), SCMP_SYS(rseq), SCMP_SYS(membarrier),
	SCMP_SYS(rt_sigaction), SCMP_SYS(rt_sigprocmask), SCMP_SYS(rt_sigreturn),
	SCMP_SYS(sigaltstack), SCMP_SYS(restart_syscall), SCMP_SYS(tgkill), SCMP_SYS(gettid),
	SCMP_SYS(getpid), SCMP_SYS(getppid), SCMP_SYS(getuid), SCMP_SYS(geteuid),
	SCMP_SYS(getgid), SCMP_SYS(getegid), SCMP_SYS(exit), SCMP_SYS(exit_group),
	SCMP_SYS(sched_yield), SCMP_SYS(sched_getaffinity), SCMP_SYS(sched_getparam),
	SCMP_SYS(sched_getscheduler), SCMP_SYS(getrlimit), SCMP_SYS(prlimit64),
	SCMP_SYS(getrusage), SCMP_SYS(sysinfo), SCMP_SYS(uname), SCMP_SYS(fstat), SCMP_SYS(lseek),
	SCMP_SYS(fcntl), SCMP_SYS(dup), SCMP_SYS(shutdown), SCMP_SYS(getsockname),
	SCMP_SYS(getpeername), SCMP_SYS(getsockopt), SCMP_SYS(setsockopt),
	LIST_END
};

/* Queries about paths. Landlock restricts which files can be opened. */
static const int calls_paths[] = {
	SCMP_SYS(stat), SCMP_SYS(lstat), SCMP_SYS(newfstatat), SCMP_SYS(statx), SCMP_SYS(access),
	SCMP_SYS(faccessat), SCMP_SYS(faccessat2), SCMP_SYS(readlink), SCMP_SYS(readlinkat),
	SCMP_SYS(getdents64), SCMP_SYS(pread64), SCMP_SYS(getcwd), SCMP_SYS(statfs),
	SCMP_SYS(fstatfs), SCMP_SYS(fadvise64),
	LIST_END
};

static const int calls_files[] = {
	SCMP_SYS(open), SCMP_SYS(openat), SCMP_SYS(creat), SCMP_SYS(unlink), SCMP_SYS(unlinkat),
	SCMP_SYS(rename), SCMP_SYS(renameat), SCMP_SYS(renameat2), SCMP_SYS(link), SCMP_SYS(linkat),
	SCMP_SYS(mkdir), SCMP_SYS(mkdirat), SCMP_SYS(rmdir), SCMP_SYS(chmod), SCMP_SYS(fchmod),
	SCMP_SYS(fchmodat), SCMP_SYS(fchown), SCMP_SYS(umask), SCMP_SYS(truncate),
	SCMP_SYS(ftruncate), SCMP_SYS(fallocate), SCMP_SYS(utimensat), SCMP_SYS(preadv),
	SCMP_SYS(pwrite64), SCMP_SYS(pwritev), SCMP_SYS(pwritev2), SCMP_SYS(fsync),
	SCMP_SYS(fdatasync), SCMP_SYS(sync_file_range), SCMP_SYS(msync), SCMP_SYS(flock),
	/* to wait for the spawner at the end */
	SCMP_SYS(wait4), SCMP_SYS(waitid),
	LIST_END
};

static const int calls_sockets[] = {
	SCMP_SYS(bind), SCMP_SYS(listen), SCMP_SYS(accept), SCMP_SYS(accept4), SCMP_SYS(connect),
	SCMP_SYS(sendmmsg), SCMP_SYS(recvmmsg),
	LIST_END
};

static const int calls_accept[] = { SCMP_SYS(accept), SCMP_SYS(accept4), LIST_END };

/* Starting a program, and what that program needs until it enters its own sandbox. */
static const int calls_spawn[] = {
	SCMP_SYS(clone), SCMP_SYS(fork), SCMP_SYS(vfork), SCMP_SYS(execve), SCMP_SYS(wait4),
	SCMP_SYS(waitid), SCMP_SYS(kill), SCMP_SYS(dup2), SCMP_SYS(dup3), SCMP_SYS(close_range),
	SCMP_SYS(prctl), SCMP_SYS(arch_prctl), SCMP_SYS(set_tid_address), SCMP_SYS(setrlimit),
	SCMP_SYS(seccomp), SCMP_SYS(landlock_create_ruleset), SCMP_SYS(landlock_add_rule),
	SCMP_SYS(landlock_restrict_self), SCMP_SYS(openat), SCMP_SYS(open), SCMP_SYS(socket),
	SCMP_SYS(socketpair), SCMP_SYS(mmap), SCMP_SYS(mprotect), SCMP_SYS(ioctl), SCMP_SYS(umask),
	SCMP_SYS(sched_setscheduler),
	LIST_END
};

/* Calls that no library here makes but an intruder does. They end the process. */
#define CALL(name) { SCMP_SYS(name), #name }
static const struct {
	int number;
	const char *name;
} forbidden[] = {
	CALL(execve), CALL(execveat), CALL(ptrace), CALL(process_vm_readv),
	CALL(process_vm_writev), CALL(bpf), CALL(perf_event_open), CALL(userfaultfd),
	CALL(mount), CALL(umount2), CALL(pivot_root), CALL(chroot), CALL(setns), CALL(unshare),
	CALL(init_module), CALL(finit_module), CALL(delete_module), CALL(kexec_load),
	CALL(kexec_file_load), CALL(reboot), CALL(swapon), CALL(swapoff),
};
#define FORBIDDEN (sizeof forbidden / sizeof forbidden[0])

static struct iovec piece(const char *text)
{
	return (struct iovec){ (void *)text, strlen(text) };
}

/* Uses one write, so that lines of several processes do not mix. */
static void say_forbidden(int number)
{
	const char *name = "a call";
	for (unsigned i = 0; i < FORBIDDEN; i++) {
		if (forbidden[i].number == number)
			name = forbidden[i].name;
	}
	const struct iovec line[] = {
		piece("<3>"), piece(program_invocation_short_name),
		piece(": alert: sandbox: "), piece(name),
		piece(" is a forbidden system call, so the process was stopped. It may have been "
		      "compromised. Keep this log and report the incident\n"),
	};
	if (writev(STDERR_FILENO, line, sizeof line / sizeof line[0]) < 0)
		return;                 /* stderr is closed: there is nothing to do */
}

/* Reports the call and ends the process with the same signal as the kernel would. */
static void on_forbidden(int signal, siginfo_t *info, void *context)
{
	(void)context;
	if (info->si_code == SYS_SECCOMP)
		say_forbidden(info->si_syscall);
	raise(signal);                  /* SA_RESETHAND: this ends the process */
	_exit(128 + signal);
}

/* Replaces the function of glibc and never blocks SIGSYS. libzmq blocks all signals in its threads;
 * a forbidden call there would end the process without a report. */
int pthread_sigmask(int how, const sigset_t *set, sigset_t *old)
{
	sigset_t blocked;
	if (set && how != SIG_UNBLOCK) {
		blocked = *set;
		sigdelset(&blocked, SIGSYS);
		set = &blocked;
	}
	return sigprocmask(how, set, old) < 0 ? errno : 0;
}

/* After the first error nothing more is added. */
struct filter {
	scmp_filter_ctx ctx;
	int error;
};

static void sandbox_add(struct filter *f, uint32_t action, int call, unsigned count,
			const struct scmp_arg_cmp *arg)
{
	if (f->error)
		return;
	int rc = seccomp_rule_add_array(f->ctx, action, call, count, arg);
	if (rc < 0 && rc != -EEXIST)
		f->error = -rc;
}

static void allow_all(struct filter *f, const int *call)
{
	for (; *call != LIST_END; call++)
		sandbox_add(f, SCMP_ACT_ALLOW, *call, 0, NULL);
}

/* Allows the call if the argument with index arg equals value. */
static void allow_equal(struct filter *f, int call, unsigned arg, uint64_t value)
{
	const struct scmp_arg_cmp is = { arg, SCMP_CMP_EQ, value, 0 };
	sandbox_add(f, SCMP_ACT_ALLOW, call, 1, &is);
}

/* Allows the call if the bits of mask in the argument with index arg equal value. */
static void allow_masked(struct filter *f, int call, unsigned arg, uint64_t mask, uint64_t value)
{
	const struct scmp_arg_cmp is = { arg, SCMP_CMP_MASKED_EQ, mask, value };
	sandbox_add(f, SCMP_ACT_ALLOW, call, 1, &is);
}

/* Allows threads but no processes. clone3 is not allowed, because filters cannot see its flags;
 * glibc then uses clone. */
static void allow_threads(struct filter *f)
{
	const uint64_t thread = CLONE_VM | CLONE_THREAD | CLONE_SIGHAND;
	allow_masked(f, SCMP_SYS(clone), 0, thread, thread);
}

static void allow_common(struct filter *f)
{
	allow_all(f, calls_base);
	allow_threads(f);
	allow_equal(f, SCMP_SYS(socketpair), 0, AF_UNIX);
	allow_equal(f, SCMP_SYS(prctl), 0, PR_SET_NAME);
	allow_equal(f, SCMP_SYS(prctl), 0, PR_SET_VMA);   /* glibc names its memory areas */
	allow_equal(f, SCMP_SYS(prctl), 0, PR_GET_DUMPABLE);
	allow_equal(f, SCMP_SYS(ioctl), 1, FIONREAD);
	allow_equal(f, SCMP_SYS(ioctl), 1, FIONBIO);
	allow_equal(f, SCMP_SYS(ioctl), 1, TCGETS);       /* stdio checks for a terminal */
	allow_masked(f, SCMP_SYS(mmap), 2, PROT_EXEC, 0);
	allow_masked(f, SCMP_SYS(mprotect), 2, PROT_EXEC, 0);
	/* newer libraries implement fstat(2) with this call and no path */
	allow_masked(f, SCMP_SYS(newfstatat), 3, AT_EMPTY_PATH, AT_EMPTY_PATH);
}

static void allow_net(struct filter *f)
{
	const struct scmp_arg_cmp local = { 0, SCMP_CMP_EQ, AF_UNIX, 0 };
	const struct scmp_arg_cmp ordinary = { 1, SCMP_CMP_EQ, SCHED_OTHER, 0 };
	allow_all(f, calls_sockets);
	allow_all(f, calls_paths);
	allow_equal(f, SCMP_SYS(socket), 0, AF_INET);
	allow_equal(f, SCMP_SYS(socket), 0, AF_INET6);
	allow_equal(f, SCMP_SYS(socket), 0, AF_NETLINK);   /* getaddrinfo lists own addresses */
	/* The threads of libzmq set the scheduling policy that they already have, and abort if this
	 * fails, as the filter of a systemd unit may cause. Report success and do nothing. */
	sandbox_add(f, SCMP_ACT_ERRNO(0), SCMP_SYS(sched_setscheduler), 1, &ordinary);
	/* Looks as if nscd were absent, and hides the control socket of tracd. */
	sandbox_add(f, SCMP_ACT_ERRNO(EACCES), SCMP_SYS(socket), 1, &local);
	allow_masked(f, SCMP_SYS(openat), 2, O_ACCMODE | O_CREAT | O_TRUNC, O_RDONLY);
	allow_masked(f, SCMP_SYS(open), 1, O_ACCMODE | O_CREAT | O_TRUNC, O_RDONLY);
	/* the resolver loads its modules with the first name */
	allow_masked(f, SCMP_SYS(mmap), 2, PROT_WRITE, 0);
	allow_masked(f, SCMP_SYS(mprotect), 2, PROT_WRITE, 0);
}

static void allow_role(struct filter *f, enum sandbox_role role)
{
	switch (role) {
	case SANDBOX_STORE:
		allow_common(f);
		allow_all(f, calls_paths);
		allow_all(f, calls_files);
		allow_all(f, calls_sockets);
		allow_equal(f, SCMP_SYS(socket), 0, AF_UNIX);
		break;
	case SANDBOX_NET:
		allow_common(f);
		allow_net(f);
		break;
	case SANDBOX_HTTP:
		allow_common(f);
		allow_all(f, calls_accept);
		break;
	case SANDBOX_SPAWNER:
		/* The children inherit this filter: it allows all that they need, fork and exec. */
		allow_all(f, calls_base);
		allow_all(f, calls_paths);
		allow_all(f, calls_sockets);
		allow_all(f, calls_spawn);
		break;
	}
}

static int close_calls(enum sandbox_role role, struct fault *f)
{
	const struct sigaction end = {
		.sa_sigaction = on_forbidden, .sa_flags = SA_SIGINFO | SA_RESETHAND | SA_NODEFER,
	};
	struct filter filter = { .ctx = seccomp_init(SCMP_ACT_ERRNO(ENOSYS)) };
	if (!filter.ctx)
		return fault_set(f, FAULT_FULL, "sandbox: cannot create the system call filter");
	sigaction(SIGSYS, &end, NULL);
	allow_role(&filter, role);
	for (unsigned i = 0; i < FORBIDDEN; i++)
		/* no effect on calls that are allowed above */
		sandbox_add(&filter, SCMP_ACT_TRAP, forbidden[i].number, 0, NULL);
	if (!filter.error)
		filter.error = -seccomp_load(filter.ctx);
	seccomp_release(filter.ctx);
	if (filter.error)
		return fault_set(f, FAULT_IO, "cannot start the sandbox: the kernel rejected the "
				 "system call filter (%s). tracd needs a kernel with seccomp",
				 strerror(filter.error));
	return 0;
}

int sandbox_check_kernel(struct fault *f)
{
	int status = 0;
	const pid_t pid = fork();
	if (pid == 0) {
		scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);
		_exit(filter && seccomp_load(filter) < 0);
	}
	/* Any other failure is reported when the real filter is loaded. */
	if (pid < 0 || waitpid(pid, &status, 0) < 0 || status == 0)
		return 0;
	return fault_set(f, FAULT_CONFIG, "this system does not provide seccomp, which the sandbox of "
			 "tracd needs. Use a Linux kernel with CONFIG_SECCOMP_FILTER, and no "
			 "emulated container such as qemu-user");
}

/* --- Landlock --- */

#ifndef LANDLOCK_ACCESS_FS_REFER
#define LANDLOCK_ACCESS_FS_REFER (1ULL << 13)
#endif
#ifndef LANDLOCK_ACCESS_FS_TRUNCATE
#define LANDLOCK_ACCESS_FS_TRUNCATE (1ULL << 14)
#endif

#define READING (LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR)
#define CHANGING (LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_REMOVE_DIR | \
	LANDLOCK_ACCESS_FS_REMOVE_FILE | LANDLOCK_ACCESS_FS_MAKE_CHAR | \
	LANDLOCK_ACCESS_FS_MAKE_DIR | LANDLOCK_ACCESS_FS_MAKE_REG | \
	LANDLOCK_ACCESS_FS_MAKE_SOCK | LANDLOCK_ACCESS_FS_MAKE_FIFO | \
	LANDLOCK_ACCESS_FS_MAKE_BLOCK | LANDLOCK_ACCESS_FS_MAKE_SYM)

struct landlock {
	int fd;
	uint64_t handled;       /* access rights that this kernel supports */
};

/* Allows these rights below path. A missing folder needs no rule. */
static void allow_below(const struct landlock *l, const char *path, uint64_t rights)
{
	struct landlock_path_beneath_attr rule = { .allowed_access = rights & l->handled };
	rule.parent_fd = open(path, O_PATH | O_CLOEXEC);
	if (rule.parent_fd < 0)
		return;
	syscall(SYS_landlock_add_rule, l->fd, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
	close(rule.parent_fd);
}

/* /etc/resolv.conf may be a link. The network manager replaces its target, so the rule covers the
 * target's directory, unless that is as wide as / or /run. */
static void allow_resolver(const struct landlock *l)
{
	char path[PATH_MAX];
	if (!realpath("/etc/resolv.conf", path))
		return;
	allow_below(l, path, LANDLOCK_ACCESS_FS_READ_FILE);
	*strrchr(path, '/') = '\0';
	if (*path && strchr(path + 1, '/'))
		allow_below(l, path, READING);
}

static void allow_folders(const struct landlock *l, enum sandbox_role role, const char *home,
			  const char *fence)
{
	const uint64_t all = READING | CHANGING | LANDLOCK_ACCESS_FS_TRUNCATE |
		LANDLOCK_ACCESS_FS_REFER;
	static const char *const readable[] = {
		"/etc", "/usr/lib", "/lib", "/lib64", "/usr/share", "/run/systemd/resolve",
		"/run/resolvconf", "/run/NetworkManager", "/run/connman",
	};
	if (role == SANDBOX_STORE) {
		char store[PATH_MAX];

		/* rules follow real directories, and store/ may be a link to another disk */
		snprintf(store, sizeof store, "%s/store", home);
		allow_below(l, store, all);
		allow_below(l, home, all);
		allow_below(l, fence, all);
		allow_below(l, "/proc/self", READING);       /* its memory use, for the metrics */
	}
	if (role != SANDBOX_STORE && role != SANDBOX_NET)
		return;
	for (unsigned i = 0; i < sizeof readable / sizeof readable[0]; i++)
		allow_below(l, readable[i], READING);
	allow_resolver(l);
}

static int close_files(enum sandbox_role role, const char *home, const char *fence,
		       struct fault *f)
{
	long abi = syscall(SYS_landlock_create_ruleset, NULL, 0, LANDLOCK_CREATE_RULESET_VERSION);
	if (abi < 1)
		return 0;               /* older kernels only have the seccomp filter */
	struct landlock l = { .handled = CHANGING };
	if (role != SANDBOX_SPAWNER)    /* the spawner executes its children's programs */
		l.handled |= READING | LANDLOCK_ACCESS_FS_EXECUTE;
	if (abi >= 2)
		l.handled |= LANDLOCK_ACCESS_FS_REFER;
	if (abi >= 3)
		l.handled |= LANDLOCK_ACCESS_FS_TRUNCATE;
	struct landlock_ruleset_attr attr = { .handled_access_fs = l.handled };
	l.fd = (int)syscall(SYS_landlock_create_ruleset, &attr, sizeof attr, 0);
	if (l.fd < 0)
		return fault_set(f, FAULT_IO, "sandbox: cannot create the Landlock rules: %s",
				 strerror(errno));
	allow_folders(&l, role, home, fence);
	long rc = syscall(SYS_landlock_restrict_self, l.fd, 0);
	close(l.fd);
	if (rc < 0)
		return fault_set(f, FAULT_IO, "sandbox: cannot apply the Landlock rules: %s",
				 strerror(errno));
	return 0;
}

static int close_rest(enum sandbox_role role, const char *home, const char *fence,
		      size_t memory_bytes, struct fault *f)
{
	const struct rlimit data = { memory_bytes, memory_bytes };
	if (memory_bytes > 0 && setrlimit(RLIMIT_DATA, &data) < 0)
		return fault_set(f, FAULT_IO, "sandbox: cannot set the memory limit: %s",
				 strerror(errno));
	if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) < 0)
		return fault_set(f, FAULT_IO, "sandbox: cannot forbid new privileges: %s",
				 strerror(errno));
	if (close_files(role, home, fence, f) < 0)
		return -1;
	return close_calls(role, f);
}

#else

static int close_rest(enum sandbox_role role, const char *home, const char *fence,
		      size_t memory_bytes, struct fault *f)
{
	(void)role;
	(void)home;
	(void)fence;
	(void)memory_bytes;
	(void)f;
	return 0;
}

int sandbox_check_kernel(struct fault *f)
{
	(void)f;
	return 0;
}

#endif

int sandbox_enter(enum sandbox_role role, const char *home, const char *fence, size_t memory_bytes,
		  struct fault *f)
{
	const struct rlimit none = { 0, 0 };
	assert((role == SANDBOX_STORE) == (home != NULL));
	assert((role == SANDBOX_STORE) == (fence != NULL));
	if (prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) < 0 || setrlimit(RLIMIT_CORE, &none) < 0)
		return fault_set(f, FAULT_IO, "sandbox: cannot disable core dumps: %s",
				 strerror(errno));
	return close_rest(role, home, fence, memory_bytes, f);
}
