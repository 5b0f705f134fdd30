# Removes what k3s leaves on a host when it ends: containers, mounts, interfaces, firewall rules.
# Runs in the data folder of the node, and may run again.
set -u
[ -e started ] || exit 0 # then whatever is on this host belongs to somebody else
data=$(pwd -P)
PATH=$data/k3s/data/current/bin:$PATH:$data/k3s/data/current/bin/aux # the tools that k3s brings
failed=0

kill_tree() {
    kill -s STOP "$1" 2>/dev/null || return 0 # so that it starts nothing more
    for child in $(grep -ls "^PPid:[[:space:]]*$1\$" /proc/[0-9]*/status | cut -d / -f 3); do
        kill_tree "$child"
    done
    kill -s KILL "$1"
}

shims=$(ls -l /proc/[0-9]*/exe 2>/dev/null | grep -F " -> $data/k3s/data/" | grep /containerd-shim | cut -d / -f 3)
for shim in $shims; do
    kill_tree "$shim"
done

mounts() {
    findmnt --list --noheadings --output TARGET | while IFS= read -r target; do
        case $target in
            "$data"/* | /run/k3s/* | /var/lib/kubelet/* | /run/netns/cni-*) printf '%s\n' "$target" ;;
        esac
    done
}

findmnt / >/dev/null || exit 1 # without the list of mounts, nothing may be deleted
mounts | sort -r | while IFS= read -r target; do umount -l "$target"; done
if [ -n "$(mounts)" ]; then # a volume may be behind it, which must not be emptied
    echo "still mounted: $(mounts | head -n 1)"
    exit 1
fi
rm -rf /run/k3s /run/flannel /run/netns/cni-* /var/lib/cni /var/lib/kubelet/* /etc/rancher/node || failed=1

for link in cni0 flannel.1 flannel-v6.1; do
    if ip link show "$link" >/dev/null 2>&1; then
        ip link delete "$link" || failed=1
    fi
done

for tables in iptables ip6tables; do
    if rules=$("$tables-save" 2>/dev/null) && [ -n "$rules" ]; then
        printf '%s\n' "$rules" | grep -vE 'KUBE-|CNI-|FLANNEL' | "$tables-restore" || failed=1
    fi
done

[ $failed = 0 ] && unlink started
