// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "jvm_start.h"

#include <dlfcn.h>
#include <langinfo.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "debug.h"
#include "jvm_environment.h"
#include "jvm_find.h"
#include "jvm_guard.h"
#include "signals.h"
#include "text.h"

#define ADVICE "Use a daemon instead: run `ferrohsm daemon` and set FERROHSM_MODE=daemon (docs/operate/daemon.md)"

#define PAGE ((size_t) 4096)
#define LEAST_SPACE ((size_t) 512 << 20)

typedef jint (*get_created_vms)(JavaVM **, jsize, jsize *);
typedef jint (*create_vm)(JavaVM **, void **, void *);

/* dlsym gives a data pointer; C has no conversion to a function pointer. */
static void *symbol(void *library, const char *name, void *function, size_t size)
{
    void *address = dlsym(library, name);
    memcpy(function, &address, size);
    return address;
}

static JavaVM *created(void)
{
    get_created_vms get;
    void *library = NULL;
    /* HotSpot reports a JVM as created even if it failed to start. */
    if (guard_has_failed()) {
        return NULL;
    }
    if (symbol(RTLD_DEFAULT, "JNI_GetCreatedJavaVMs", &get, sizeof get) == NULL) {
        library = dlopen("libjvm.so", RTLD_NOW | RTLD_NOLOAD);
        if (library == NULL || symbol(library, "JNI_GetCreatedJavaVMs", &get, sizeof get) == NULL) {
            return NULL;
        }
    }
    JavaVM *vm = NULL;
    jsize count = 0;
    return get(&vm, 1, &count) == JNI_OK && count > 0 ? vm : NULL;
}

/* Checks for executable memory and address space, which HotSpot needs before it installs our hooks. */
static bool may_start(void)
{
    void *page = mmap(NULL, PAGE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    bool executable = page != MAP_FAILED && mprotect(page, PAGE, PROT_READ | PROT_WRITE | PROT_EXEC) == 0;
    void *space = mmap(NULL, LEAST_SPACE, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (page != MAP_FAILED) {
        munmap(page, PAGE);
    }
    if (space != MAP_FAILED) {
        munmap(space, LEAST_SPACE);
    }
    if (!executable) {
        debug("Java cannot start in this program, which may not make memory executable (SELinux, MemoryDenyWriteExecute). " ADVICE);
    } else if (space == MAP_FAILED) {
        debug("Java cannot start in this program: its address space limit is too low (ulimit -v, LimitAS). " ADVICE);
    }
    return executable && space != MAP_FAILED;
}

struct creation {
    create_vm create;
    struct jvm_options options;
    JavaVM *vm;
};

/*
 * These classes install signal handlers when they are first used: for SIGCHLD, and for SIGRTMAX - 2 in the JDK's channels and sockets. Using them now
 * lets us restore the host's handlers along with the others.
 */
static void initialise_classes_with_handlers(JNIEnv *env)
{
    static const char *const CLASSES[] = {"java/lang/ProcessImpl", "sun/nio/ch/NativeThread", "java/net/InetAddress"};
    for (size_t i = 0; i < sizeof CLASSES / sizeof *CLASSES; i++) {
        if ((*env)->FindClass(env, CLASSES[i]) == NULL) {
            (*env)->ExceptionClear(env);
        }
    }
}

/*
 * Java takes the charset for paths and variables from its first thread's locale. Services run in the C locale, which is
 * ASCII.
 */
static void take_utf8_for_ascii(void)
{
    locale_t own = newlocale(LC_CTYPE_MASK, "", (locale_t) 0);
    bool ascii = own == (locale_t) 0 || strcmp(nl_langinfo_l(CODESET, own), "ANSI_X3.4-1968") == 0;
    locale_t utf8 = ascii ? newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t) 0) : (locale_t) 0;
    if (own != (locale_t) 0) {
        freelocale(own);
    }
    if (utf8 != (locale_t) 0) {
        uselocale(utf8);
    }
}

static void create(void *argument)
{
    struct creation *creation = argument;
    JNIEnv *env;
    take_utf8_for_ascii();
    JavaVM *vm;
    JavaVMInitArgs arguments = {
        .version = JNI_VERSION_10,
        .nOptions = creation->options.count,
        .options = creation->options.list,
        .ignoreUnrecognized = JNI_TRUE,
    };
    if (creation->create(&vm, (void **) &env, &arguments) == JNI_OK) {
        initialise_classes_with_handlers(env);
        (*vm)->DetachCurrentThread(vm);
        creation->vm = vm;
    }
}

/* The JDK calls setlocale(LC_ALL, "") and HotSpot installs signal handlers: the host gets back what it had. */
static JavaVM *create_leaving_no_trace(struct creation *creation)
{
    struct dispositions dispositions;
    struct hidden_variables hidden;
    char said[GUARD_SAID_MAX];
    const char *current = setlocale(LC_ALL, NULL);
    char *locale = current == NULL ? NULL : text_copy(current);
    signals_save(&dispositions);
    environment_hide_java_options(&hidden);
    bool ran = guard_run(create, creation, true, said);
    JavaVM *vm = ran ? creation->vm : NULL;
    environment_show(&hidden);
    signals_restore(&dispositions, vm != NULL);
    if (locale != NULL) {
        setlocale(LC_ALL, locale);
        free(locale);
    }
    if (vm == NULL) {
        debug("Java cannot start in this program: %s. " ADVICE, ran ? "it rejected an option (check FERROHSM_JAVA_OPTIONS)" : said);
    }
    return vm;
}

static JavaVM *launch(const char *folder, const char *jar)
{
    struct java java;
    if (!jvm_find(&java)) {
        return NULL;
    }
    if (!may_start()) {
        return NULL;
    }
    void *library = dlopen(java.libjvm, RTLD_NOW | RTLD_GLOBAL);
    if (library == NULL) {
        debug("cannot load %s: %s. " ADVICE, java.libjvm, dlerror());
        return NULL;
    }
    struct creation *creation = calloc(1, sizeof *creation);
    if (creation == NULL) {
        return NULL;
    }
    JavaVM *vm = NULL;
    if (symbol(library, "JNI_CreateJavaVM", &creation->create, sizeof creation->create) == NULL) {
        debug("%s is not a Java runtime", java.libjvm);
    } else if (!jvm_options(&creation->options, &java, folder, jar)) {
        debug("FERROHSM_JAVA_OPTIONS is too long");
    } else {
        guard_add_hooks(&creation->options);
        vm = create_leaving_no_trace(creation);
    }
    if (!guard_has_failed()) {
        free(creation);
    }
    return vm;
}

bool jvm_exists(void)
{
    return created() != NULL;
}

bool jvm_has_sunpkcs11(void)
{
    void *wrapper = dlopen("libj2pkcs11.so", RTLD_LAZY | RTLD_NOLOAD);
    if (wrapper != NULL) {
        dlclose(wrapper);
    }
    return wrapper != NULL;
}

bool jvm_start(struct jvm *jvm, const char *folder, const char *jar)
{
    jvm->vm = created();
    jvm->foreign = jvm->vm != NULL;
    if (jvm->vm == NULL) {
        jvm->vm = launch(folder, jar);
    }
    return jvm->vm != NULL;
}
