#!/bin/sh
# The last CNI plug-in of each pod, and the only writer of the table ip bowline-policy. It works without the agent.
#
#   cni-plugin           as a CNI plug-in, records which pod has an address before the pod's first process starts
#   cni-plugin prepare   creates the directory for the state; the agent never does, because it could follow a removal
#   cni-plugin apply     loads the ruleset, and closes the addresses whose pods it does not know yet
#   cni-plugin repair    does the same if the table is missing
#   cni-plugin remove    deletes the table, the state and this script
#
# The agent writes two files: agent.pid, and ruleset, which is input for nft that starts with these comments:
#   # namespace NAME INGRESS EGRESS     1 if a policy of that direction exists in the namespace
#   # pod UID ADDRESS INGRESS EGRESS    1 if such a policy selects the pod; the address may be "-"
set -eu
PATH=/usr/sbin:/usr/bin:/sbin:/bin
state=/run/bowline-network-policy
table='ip bowline-policy'

fail() {
    printf '{"cniVersion":"1.0.0","code":11,"msg":"%s"}\n' "$1"
    exit 1
}

lock() {
    mkdir -p -m 700 $state $state/addresses
    exec 9>$state/lock
    flock 9
    if [ ! -e "$0" ]; then
        delete_state
        fail "The plug-in for NetworkPolicies has been removed"
    fi
}

# The agent writes without the lock, so the directory is renamed before it is emptied.
delete_state() {
    if [ -d $state ]; then
        mv $state $state.$$
        rm -r $state.$$
    fi
}

has_table() { nft list tables | grep -qx "table $table"; }

# The marks of allowed connections come from a hash of the rules, so that any change invalidates them.
define_marks() {
    hash=$(sha256sum <$state/next.nft | cut -c 1-7)
    prefix=0xb0000000
    echo "define mark_mask = 0xf0000000"
    echo "define mark_prefix = $prefix"
    echo "define ingress_checked = $((prefix | 0x$hash & ~1))"
    echo "define checked = $((prefix | 0x$hash | 1))"
}

# Each file in addresses/ is named after an address, and contains: CONTAINER UID NAMESPACE ADDRESS
apply() {
    find $state/addresses -type f -exec cat {} + | sort | awk -v table="$table" '
        function add(set) { print "add element " table " " set " { " $4 " }" }
        NR == FNR {
            if ($1 != "#") print
            else if ($2 == "namespace") { policies = 1; ingress[$3] = $4; egress[$3] = $5 }
            else if ($2 == "pod") { address[$3] = $4; pod_ingress[$3] = $5; pod_egress[$3] = $6 }
            next
        }
        policies && !($2 in address && address[$2] == $4) {
            add("unknown")
            if ($2 in address ? pod_ingress[$2] : ingress[$3]) add("closed-ingress")
            if ($2 in address ? pod_egress[$2] : egress[$3]) add("closed-egress")
        }' $state/ruleset - >$state/next.nft || return
    if ! cmp -s $state/next.nft $state/applied.nft || ! has_table; then
        { define_marks && cat $state/next.nft; } >$state/input.nft || return
        nft -f $state/input.nft >&2 || return
        mv $state/next.nft $state/applied.nft
    fi
}

# The agent touches its file whenever it has confirmed that the ruleset is current.
is_agent_current() {
    [ -e $state/agent.pid ] && [ -d "/proc/$(cat $state/agent.pid)" ] &&
        [ $(($(date +%s) - $(stat -c %Y $state/agent.pid))) -lt 30 ]
}

# A chart creates its policies just before its pods. A ruleset that lists the pod has those too. After a failure, the
# kubelet tries again.
await_ruleset() {
    for _ in $(seq 100); do
        if grep -qs "^# pod $1 " $state/ruleset || { [ -e $state/ruleset ] && ! is_agent_current; }; then return; fi
        sleep 0.05
    done
    fail "The module bowline-network-policy has not delivered the rules for the pod yet"
}

argument() { printf '%s\n' "${CNI_ARGS:-}" | tr ';' '\n' | sed -n "s/^$1=//p"; }

# The flows of an earlier pod would reach the new one, as replies or through the earlier pod's hostPort. The program is
# optional, and its exit code is 1 if there was no flow.
delete_flows() {
    if command -v conntrack >/dev/null; then
        for end in orig-src reply-src; do
            conntrack --delete --$end "$1" >&2 || [ $? = 1 ]
        done
    fi
}

add() {
    # The runtime writes the keys in alphabetical order.
    result=$(sed -n 's/.*"prevResult":\(.*\),"type":"[^"]*"}$/\1/p')
    address=$(printf '%s\n' "$result" | sed -n 's,.*"ips":\[{[^}]*"address":"\([0-9.]*\)/.*,\1,p')
    uid=$(argument K8S_POD_UID)
    namespace=$(argument K8S_POD_NAMESPACE)
    [ -n "$address" ] && [ -n "$uid" ] && [ -n "$namespace" ] || fail "The runtime has not named the pod and its address"
    # The rules are only for IPv4, so pods must not reach each other at their link-local addresses.
    if [ -d /proc/sys/net/ipv6 ]; then
        nsenter --net="$CNI_NETNS" sh -c 'echo 1 >"$0"' "/proc/sys/net/ipv6/conf/$CNI_IFNAME/disable_ipv6"
    fi
    delete_flows "$address"
    await_ruleset "$uid"
    lock
    echo "$CNI_CONTAINERID $uid $namespace $address" >"$state/addresses/$address"
    apply || fail "Cannot apply the NetworkPolicies"
    printf '%s\n' "$result"
}

case ${1:-${CNI_COMMAND:-}} in
    ADD) add ;;
    DEL)
        lock
        grep -rl "^$CNI_CONTAINERID " $state/addresses | xargs -r rm
        ;;
    VERSION) echo '{"cniVersion":"1.0.0","supportedVersions":["1.0.0"]}' ;;
    prepare) lock ;;
    apply)
        lock
        apply
        ;;
    repair) has_table || { lock; apply; } ;;
    remove)
        lock
        nft "add table $table; delete table $table"
        # Nothing repeats the removal once the script is gone. If it is killed then, a later cluster must find no rules.
        rm -f $state/ruleset $state/addresses/*
        rm "$0"
        delete_state
        ;;
esac
