# shellcheck shell=sh
# What scripts/image and scripts/package share. They set $here to the clone and $me to their name.
: "${here:?}" "${me:?}"

# Whoever runs a package is not who made it.
umask 022

fail() {
    echo "$me: $2" >&2
    exit "$1"
}

# Prints the comment at the top of the script.
usage() { exec sed -n '2,/^set /s/^# //p' "$0"; }

JAVA_HOME=$("$here/scripts/jdk")
jdk_says() { sed -n "s/^$1=\"\(.*\)\"/\1/p" "$JAVA_HOME/release"; }

# Prints the processor of the JDK as OCI and Go call it. jlink copies this JDK, so it must be one that runs on Debian.
linux_architecture() {
    system="$(jdk_says OS_NAME) $(jdk_says OS_ARCH) $(jdk_says LIBC)"
    case $system in
    *musl) ;;
    "Linux x86_64 "* | "Linux amd64 "*) echo amd64 && return ;;
    "Linux aarch64 "*) echo arm64 && return ;;
    "Linux ppc64le "* | "Linux s390x "* | "Linux riscv64 "*) jdk_says OS_ARCH && return ;;
    esac
    fail 69 "the JDK in $JAVA_HOME is for ${system% }, and its runtime would not start on Linux with glibc. Run this on such a Linux, for example in a container of eclipse-temurin:25"
}

build() { [ -n "${SKIP_BUILD:-}" ] || "$here/holdfast" --version >/dev/null; }

# Recreates DIRECTORY, unless it holds something else than an earlier result, which has the file MARK.
renew() {
    if [ -e "$1" ] && [ ! -e "$1/$2" ] && [ -n "$(ls -A "$1")" ]; then
        fail 64 "$1 is not empty, and this script did not make it; name another directory"
    fi
    rm -rf "$1"
    mkdir -p "$(dirname "$1/$2")"
    : >"$1/$2"
}

# Lays out the program in DIRECTORY: all that is the same on every system.
lay_out() {
    renew "$1" lib/order
    mkdir "$1/bin" "$1/manifests"
    cp "$here"/app/main/target/lib/*.jar "$here/app/main/target/holdfast-app.jar" "$1/lib/"
    # The JVM cannot keep picocli's old class files in its archive, and searches for each one: so that jar is the first.
    (cd "$1/lib" && printf '%s\n' picocli-*.jar && printf '%s\n' *.jar | grep -v '^picocli-' | LC_ALL=C sort) >"$1/lib/order"
    cp "$here/app/packaging/bin/holdfast" "$1/bin/"
    cp "$here/scripts/serve.jvm" "$here/scripts/report.jvm" "$here/scripts/command.jvm" "$here/LICENSE" "$1/"
    cp -R "$here/manifests/examples" "$1/manifests/"
}

# Adds a JVM of the modules that are used to DIRECTORY.
add_runtime() {
    # Only objcopy strips native code. The JDKs of some distributions need that; Temurin does not.
    strip=--strip-java-debug-attributes
    if command -v objcopy >/dev/null 2>&1; then strip=--strip-debug; fi
    "$JAVA_HOME/bin/jlink" $strip --no-header-files --no-man-pages --output "$1/runtime" --add-modules \
        java.base,java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.security.sasl,java.sql,java.xml,jdk.crypto.ec,jdk.management,jdk.unsupported,jdk.zipfs >&2
    # Archives of the JDK's own classes, for both sizes of object headers.
    for headers in + -; do
        "$1/runtime/bin/java" -Xshare:dump -XX:+UseSerialGC -XX:${headers}UseCompactObjectHeaders >/dev/null
    done
}

# Lets everybody read DIRECTORY, and gives its files one time: a training run then finds the jars as it knew them.
seal() {
    chmod -R u+w,go=rX "$1"
    find "$1" -exec touch -h -d '2026-01-01T00:00:00Z' {} +
}
