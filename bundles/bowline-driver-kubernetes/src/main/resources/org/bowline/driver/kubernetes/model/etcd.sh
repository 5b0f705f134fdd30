# Runs etcd as its own user. Arguments: the data directory, the program, and its flags.
#
# Only root may enter the agent's directories. So etcd gets a root directory that has its program, data and certificates
# at their usual paths, and no other key. The mounts are in a namespace that ends with the process. The certificates are
# copies, so etcd needs a restart to use new ones.
data=$1 program=$2 root=${root}
shift

group=--user-group
if getent group etcd >/dev/null 2>&1; then
    group=--gid=etcd
fi
id etcd >/dev/null 2>&1 ||
    useradd --system $group --no-create-home --home-dir /nonexistent --shell /usr/sbin/nologin etcd || {
    echo "The system user etcd cannot be created. Create it on this host" >&2
    exit 1
}
owner=$(id -u etcd):$(id -g etcd)

mkdir -p "$data" $root
chmod 700 "$data"
chown -hR "$owner" "$data/" # a restore runs as root
chmod 755 "$program"

mount -t tmpfs -o mode=755 etcd $root
mkdir -p "$root${program%/*}" $root${config}
: >"$root$program"
mount --bind "$program" "$root$program"
for directory in "$data" /proc /lib /lib64 /usr/lib /usr/lib64; do
    if [ -d "$directory" ]; then
        mkdir -p "$root$directory"
        mount --bind "$directory" "$root$directory"
    fi
done
cd ${config}
install -o etcd -m 400 etcd-ca.crt etcd-member.crt etcd-member.key $root${config}

exec setpriv --no-new-privs chroot --userspec="$owner" --groups= $root "$@"
