# shellcheck shell=bash
# Shared by the two gates, .ci/run and .ci/full. A gate declares its steps with "step", and then calls "main".
set -euo pipefail
gate=$(basename "$0")
cd "$(dirname "$0")/.."

export KUBERNETES_BUNDLES=${KUBERNETES_BUNDLES:-${HOME:-/root}/.cache/bowline/kubernetes}
passed=.ci/passed/$gate # has a file for each step that passed, with its duration in seconds
steps=()
declare -A commands

# The classes of the profiles slow and netns that .ci/run runs. .ci/full runs the others. Those include TakeoverSlowIT
# and KillLinkSlowIT, because the group and pairing modules test takeovers and interrupted links in the default build.
essential=(
    BackupSlowIT StorePowerCutNetnsIT PurgeNetnsIT                # data
    UnlinkSlowIT ContentSlowIT ContentCasesSlowIT                 # linking and content
    UpdateSlowIT AgentUpdateSlowIT ModuleReplacementSlowIT        # updates
    HostileSlowIT RouteAttackSlowIT UsersSlowIT IsolationNetnsIT  # security
)

# The Debian packages that both gates need.
packages=(
    faketime openssh-client ca-certificates openssl curl procps                    # packaged agents
    conntrack iproute2 iptables netbase nftables util-linux e2fsprogs mount        # simulated hosts and disks
    etcd-server etcd-client containerd runc containernetworking-plugins catatonit  # Kubernetes bundles
    busybox-static postgresql skopeo docker-registry age                           # applications and backups
    chromium-headless-shell fonts-dejavu-core                                      # the Local UI
)

usage() {
    cat <<END
Usage: .ci/$gate            runs all steps, and stops at the first failure
       .ci/$gate --resume   runs the steps that have not passed yet
       .ci/$gate STEP...    runs only these steps; they use the output of build, prepare and kubernetes-inputs
       .ci/$gate --list     prints each step and its command
Needs root on Debian, JDK 25 and micromamba. Installs everything else.
END
}

fail() { echo ".ci/$gate: $*" >&2 && exit 1; }

# step NAME COMMAND...: declares a step. Arguments cannot contain white space.
step() {
    steps+=("$1")
    commands[$1]=${*:2}
}

# classes CONDITION...: prints the integration tests whose files match the conditions of find, one on each line.
classes() { find itests/src/test/java -name '*IT.java' "$@" | sed 's,.*/,,; s,\.java$,,' | sort; }

commas() { paste -sd, -; }

maven() { ./mvnw -B -ntp -Dkubernetes.bundles="$KUBERNETES_BUNDLES" "$@"; }

# Compiles the tests of all profiles, and runs karaf:verify.
prepare() { maven -pl itests -Pslow,browser pre-integration-test; }

# itests PROFILES CLASSES [OPTION...]: runs tests that "prepare" has compiled.
itests() { maven -pl itests failsafe:integration-test failsafe:verify "-P$1" "-Dit.test=$2" "${@:3}"; }

# Like itests, but prints the tests' output, because a lab's logs are removed with it.
lab_tests() { itests "$@" -Dmaven.test.redirectTestOutputToFile=false; }

kubernetes_inputs() {
    # kubernetes-bundles finds the mirror in apt's lists, which can be empty if all packages were preinstalled.
    [ -n "${DEBIAN_MIRROR:-$(apt-get indextargets 'Label: Debian')}" ] || apt-get update -q
    itests/kubernetes-bundles "$KUBERNETES_BUNDLES"
    itests/application-packages "$KUBERNETES_BUNDLES"
}

install_packages() (
    missing=()
    for package in "${packages[@]}"; do
        [[ $(dpkg-query -W -f='${Status}' "$package" 2>/dev/null) == *'ok installed' ]] || missing+=("$package")
    done
    [ ${#missing[@]} -gt 0 ] || return 0
    # Keeps Debian from starting the installed services, such as etcd. The tests start their own.
    policy=/usr/sbin/policy-rc.d
    if [ ! -e $policy ]; then
        trap 'rm -f $policy' EXIT
        printf '#!/bin/sh\nexit 101\n' >$policy
        chmod 755 $policy
    fi
    apt-get update -q
    DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends "${missing[@]}"
)

# Never call this in a condition: bash would then ignore failures inside the step.
run_step() {
    local start=$SECONDS command
    read -ra command <<<"${commands[$1]}"
    echo "== $1"
    rm -f "$passed/$1"
    running=$1
    "${command[@]}"
    running=
    mkdir -p "$passed"
    echo $((SECONDS - start)) >"$passed/$1"
}

summary() {
    local name result
    echo "== .ci/$gate ran for $SECONDS s"
    for name in "${steps[@]}"; do
        if [ -e "$passed/$name" ]; then
            result="$(cat "$passed/$name") s"
        elif [ "$name" = "${running:-}" ]; then
            result=FAILED
        else
            result=pending
        fi
        printf '%9s  %s\n' "$result" "$name"
    done
}

main() {
    local name selected=()
    case $* in
        '')
            rm -rf "$passed"
            selected=("${steps[@]}")
            ;;
        --resume) for name in "${steps[@]}"; do [ -e "$passed/$name" ] || selected+=("$name"); done ;;
        --list)
            for name in "${steps[@]}"; do printf '%-28s %s\n' "$name" "${commands[$name]}"; done
            return
            ;;
        -h | --help) usage && return ;;
        -*) usage >&2 && exit 2 ;;
        *) selected=("$@") ;;
    esac
    for name in "${selected[@]}"; do [ -n "${commands[$name]:-}" ] || fail "there is no step $name; see --list"; done
    [ "$(id -u)" = 0 ] || fail "run this as root"
    install_packages
    trap summary EXIT
    for name in "${selected[@]}"; do run_step "$name"; done
    trap - EXIT
    summary
    echo "${#selected[@]} passed, 0 failed"
}
