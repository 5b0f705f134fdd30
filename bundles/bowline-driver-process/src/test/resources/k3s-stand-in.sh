#!/bin/sh
# Stands in for k3s in K3sProviderTest, which fills in the two values below. The nodes share a folder instead of a
# network. It refuses options that k3s 1.30 does not have; the lists are a part of those in pkg/cli/cmds of its source.
set -euf
version=@VERSION@
shared=@SHARED@

# An option that takes a value ends with =.
both='config= debug data-dir= token= token-file= server= node-name= with-node-id node-label= node-taint= node-ip=
    node-external-ip= private-registry= disable-default-registry-endpoint pause-image= snapshotter= resolv-conf=
    flannel-iface= kubelet-arg= kube-proxy-arg= lb-server-port= selinux prefer-bundled-bin'
of_server='cluster-init cluster-reset cluster-reset-restore-path= bind-address= https-listen-port= advertise-address=
    tls-san= cluster-cidr= service-cidr= write-kubeconfig= write-kubeconfig-mode= agent-token= disable= etcd-arg='
of_snapshot='config= debug data-dir= node-name= dir= name= snapshot-compress'
of_kubectl='kubeconfig= server= token= insecure-skip-tls-verify request-timeout='

fail() {
    echo "$*" >&2
    exit 1
}

refuse() {
    echo "$*" >>"$shared/refused"
    fail "$*"
}

# parse OPTIONS ARGUMENT...: sets opt_NAME for each option, and collects the other arguments in $words.
parse() {
    known=" $(echo $1) " words=
    shift
    while [ $# -gt 0 ]; do
        case $1 in
            -o) name=output ;;
            -*) name=${1#--} name=${name%%=*} ;;
            *) words="${words:+$words }$1" && shift && continue ;;
        esac
        case $known:$1 in
            *" $name "*) value=true ;;
            *" $name= "*:--*=*) value=${1#*=} ;;
            *" $name= "*) value=$2 && shift ;;
            *) refuse "flag provided but not defined: $1" ;;
        esac
        eval "opt_$(echo "$name" | tr - _)=\$value"
        shift
    done
}

# Like k3s, it unpacks tools. These only note their calls, so that no test changes the machine.
unpack() {
    tools=$data/data/$version/bin
    [ ! -d "$tools" ] || return 0
    mkdir -p "$tools"
    cp /bin/sh "$tools/containerd-shim-runc-v2"
    cat >"$tools/tool" <<END
#!/bin/sh
echo "\${0##*/} \$*" >>"$shared/host-$node"
case "\${0##*/} \$*" in
    "ip -o addr") for n in 11 1 2 3 4; do echo "2: eth\$n inet 10.0.0.\$n/24"; done ;;
    findmnt*) printf '/\n/var/lib/other\n'; grep -q ^umount "$shared/host-$node" || echo /run/k3s/rootfs ;;
    *-save*) printf -- '-A INPUT -j OWN\n-A INPUT -j KUBE-FIREWALL\n' ;;
    *-restore*) cat >>"$shared/host-$node" ;;
esac
END
    chmod +x "$tools/tool"
    for tool in rm umount findmnt ip iptables-save iptables-restore ip6tables-save ip6tables-restore; do
        ln -s tool "$tools/$tool"
    done
    ln -sfn "$version" "$data/data/current"
}

join() {
    if [ "$role" = server ] && [ -d "$data/server/db/etcd/member" ]; then
        return
    elif [ -n "${opt_cluster_init-}" ]; then
        [ ! -e "$shared/token" ] || refuse "a second cluster is begun"
        echo "$K3S_TOKEN" >"$shared/token"
    else
        [ -e "$shared/up-${opt_server#https://}" ] || fail "$opt_server does not answer"
        [ "$K3S_TOKEN" = "$(cat "$shared/token")" ] || refuse "wrong token"
    fi
    echo "$role $opt_node_ip ${opt_server:-begins}" >>"$shared/events"
}

run() {
    join
    up=$shared/up-$opt_node_ip:6443
    mkdir -p "$data/agent"
    echo "server: https://127.0.0.1:6444" >"$data/agent/kubelet.kubeconfig"
    if [ "$role" = server ]; then
        mkdir -p "$data/server/db/etcd/member"
        printf 'clusters:\n- cluster:\n    server: https://127.0.0.1:6443\n' >"$opt_write_kubeconfig"
        echo "$data" >"$shared/member-$node"
        touch "$up"
    fi
    [ -e pod ] || "$tools/containerd-shim-runc-v2" -c 'sleep 1000 & echo $! >pod; wait' &
    trap 'kill $!; rm -f "$up" "$data/running"; exit' TERM
    sleep 1000 &
    echo "$version" >"$data/running"
    echo "v$version Ready=True" >"$shared/node-$node"
    wait
}

kubectl() {
    case " $* " in
        *" version "*) more=client ;;
        *" get "*) more='raw= output= ignore-not-found' ;;
        *" drain "*) more='ignore-daemonsets delete-emptydir-data force timeout=' ;;
        *" annotate "*) more=overwrite ;;
        *) more=timeout= ;;
    esac
    parse "$of_kubectl $more" "$@"
    case $words:${opt_raw-} in
        version:) return ;;
        get:/ping) [ -e "$shared/up-${opt_server#https://}" ] || fail "connection refused"; return ;;
    esac
    [ -s "$opt_kubeconfig" ] && [ -e "$data/running" ] || fail "connection refused"
    set -- $words
    case $words:${opt_raw-}${opt_output-} in
        get:/readyz) echo ok ;;
        "get node "*:name) [ ! -e "$shared/node-$3" ] || echo "node/$3" ;;
        "get node "*kubeletVersion*) cat "$shared/node-$3" ;;
        "get node "*removed-node-name*) [ -e "$shared/member-$3" ] || echo "$3" ;;
        "drain "*) echo "drain $2" >>"$shared/events" ;;
        "annotate node "*" etcd.k3s.cattle.io/remove=true:")
            touch "$(cat "$shared/member-$3")/server/db/etcd/tombstone"
            rm "$shared/member-$3"
            echo "remove $3" >>"$shared/events"
            ;;
        "delete node "*) rm "$shared/node-$3" && echo "delete $3" >>"$shared/events" ;;
        *) refuse "unknown command: kubectl $words" ;;
    esac
}

if [ "$*" = --version ]; then
    printf 'k3s version v%s (00000000)\ngo version go1.22.4\n' "$version"
    exit
fi
data=$(sed -n 's/^data-dir: "\(.*\)"/\1/p' "$K3S_CONFIG_FILE")
node=$(sed -n 's/^node-name: "\(.*\)"/\1/p' "$K3S_CONFIG_FILE")
unpack
role=$1
shift
case $role in
    server | agent)
        [ "$role" = agent ] || both="$both $of_server"
        parse "$both" $(sed 's/^/--/; s/: /=/; s/"//g' "$K3S_CONFIG_FILE") "$@"
        [ -z "$words" ] || refuse "unexpected arguments: $words"
        [ "$opt_flannel_iface" = "eth${opt_node_ip##*.}" ] || refuse "wrong interface: $opt_flannel_iface"
        run
        ;;
    etcd-snapshot)
        parse "$of_snapshot" "$@"
        [ "$words" = save ] && [ "$(cat "$data/running")" = "$version" ] || refuse "no snapshot by $version: $words"
        echo "snapshot $node $version" >>"$shared/events"
        ;;
    kubectl) kubectl "$@" ;;
    *) refuse "unknown command: $role" ;;
esac
