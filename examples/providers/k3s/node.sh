# What a node of k3s does, in its data folder: node.sh ACTION ...
set -euf
files=$(dirname "$0")

kubectl() {
    bin/k3s kubectl --kubeconfig local.kubeconfig --request-timeout 10s "$@"
}

# /ping needs no sign-in. The token only keeps kubectl from asking for a password.
answers() {
    bin/k3s kubectl --server "$1" --insecure-skip-tls-verify --token none --request-timeout 3s get --raw /ping
}

# Prints how this node finds its cluster: by another server, if possible one that answers, or by beginning it.
join_option() {
    others=$(printf '%s\n' "$1" | tr , '\n' | grep -vxF "$2" || true)
    for server in $others; do
        if answers "$server" >/dev/null; then
            echo "--server=$server"
            return
        fi
    done
    if [ -z "$others" ] && [ "$3" = true ]; then
        echo --cluster-init
    elif ! grep -s '^--server=' join; then # the one of the last start, which may be back soon
        echo "no server answers" >&2
        return 1
    fi
}

prepare() {
    if [ -e k3s/server/db/etcd/tombstone ]; then # k3s would join again as a new member
        echo "this server was removed from etcd; remove the node from the cluster"
        exit 1
    fi
    # The version that runs. The snapshot of the next upgrade is taken with it.
    mkdir -p bin
    ln -sfn "$files/k3s" bin/k3s
    bin/k3s kubectl version --client >/dev/null # unpacks its tools

    # Flannel would take the interface of the default route, which may be a dummy on these sites.
    PATH=$PWD/k3s/data/current/bin:$PATH ip -o addr | awk -v own="$3/" 'index($4, own) == 1 { print $2; exit }' >interface
    [ -s interface ] || { echo "no interface has the address $3"; exit 1; }

    # A server with a database knows its cluster.
    if [ ! -d k3s/server/db/etcd/member ] || [ ! -s join ]; then
        join_option "$1" "$2" "$4" >join.new
        mv join.new join
    fi
}

start() {
    touch started
    exec bin/k3s "$1" "$(cat join)" "--flannel-iface=$(cat interface)"
}

# After an upgrade the node is still Ready from before, so its version counts too.
health() {
    if [ $# = 2 ]; then
        kubectl get --raw /readyz >/dev/null
        (umask 077 && sed "s#server: https://.*#server: $2#" local.kubeconfig >kubeconfig.new)
        mv kubeconfig.new kubeconfig
    fi
    state=$(bin/k3s kubectl --kubeconfig k3s/agent/kubelet.kubeconfig --request-timeout 10s get node "$1" \
        -o 'jsonpath={.status.nodeInfo.kubeletVersion} Ready={.status.conditions[?(@.type=="Ready")].status}')
    echo "the node is $state"
    [ "$state" = "v$(cat "$files/version") Ready=True" ]
}

# A new member must not join an etcd that is in trouble.
admit() {
    kubectl get --raw /readyz
}

remove_member() {
    kubectl annotate node "$1" etcd.k3s.cattle.io/remove=true --overwrite
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        removed=$(kubectl get node "$1" -o 'jsonpath={.metadata.annotations.etcd\.k3s\.cattle\.io/removed-node-name}')
        [ -z "$removed" ] || return 0
        sleep 1
    done
    echo "$1 is still a member of etcd; k3s tries again when its node is deleted"
}

expel() {
    known=$(kubectl get node "$1" --ignore-not-found -o name)
    [ -n "$known" ] || return 0
    kubectl drain "$1" --ignore-daemonsets --delete-emptydir-data --force --timeout 15s ||
        echo "some pods did not leave in time; they end with the node"
    [ "$2" = agent ] || remove_member "$1"
    kubectl delete node "$1" --timeout 15s
}

"$@"
