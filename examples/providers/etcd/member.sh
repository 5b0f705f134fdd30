# Manages etcd membership as nodes are added and removed: member.sh ACTION CLIENT-URLS ...
set -eu
action=$1 clients=$2
shift 2

ask() {
    ETCDCTL_ENDPOINTS=$1 ETCDCTL_DIAL_TIMEOUT=1s
    export ETCDCTL_ENDPOINTS ETCDCTL_DIAL_TIMEOUT
    shift
    etcdctl "$@"
}

# Prints one line per member: id, state, name, peer URL, client URL, and whether it is a learner.
id_of() {
    awk -F ', ' -v url="$1" '$4 == url { print $1 }'
}

# Prints nothing if there is no such member; fails if no member responds.
member_at() {
    members=$(ask "$clients" member list) && printf '%s\n' "$members" | id_of "http://$1:2380"
}

# Etcd allows membership changes only after all other members have been connected for five seconds. If a response is
# lost, the next check shows that the change was made.
retry() {
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        "$@" && return
        sleep 1
    done
    "$@"
}

remove() {
    id=$(member_at "$1") && { [ -z "$id" ] || ask "$clients" member remove "$id"; }
}

# Joins as a learner: a second voting member that fails to start would halt the first one.
add() {
    id=$(member_at "$2") && { [ -n "$id" ] || ask "$clients" member add "$1" --learner --peer-urls="http://$2:2380"; }
}

initial() {
    printf 'export ETCD_INITIAL_CLUSTER_STATE=%s ETCD_INITIAL_CLUSTER=%s\n' "$1" "$2" >initial
}

# A new id means that the node was admitted again, and its data belongs to a removed member. The data is only moved
# aside, because the member that responded may be out of date. The check is repeated before the next start.
become() {
    if [ -s id ] && [ "$1" != "$(cat id)" ]; then
        [ ! -e db ] || mv db "db.$(cat id)"
        [ ! -e "db.$1" ] || mv "db.$1" db
    fi
    printf '%s' "$1" >id
}

case $action in
    prepare)
        others=$(printf '%s' "$clients" | tr , '\n' | grep -vxF "$ETCD_ADVERTISE_CLIENT_URLS" | paste -sd, -)
        if [ -n "$others" ] && members=$(ask "$others" member list); then
            id=$(printf '%s\n' "$members" | id_of "$ETCD_INITIAL_ADVERTISE_PEER_URLS")
            [ -z "$id" ] || become "$id"
            initial existing "$(printf '%s\n' "$members" |
                awk -F ', ' -v own="$ETCD_NAME" '{ print ($3 == "" ? own : $3) "=" $4 }' | paste -sd, -)"
        elif [ ! -e db ]; then
            [ "$1" = true ] || { echo "no member answers"; exit 1; }
            initial new "$ETCD_NAME=$ETCD_INITIAL_ADVERTISE_PEER_URLS"
        fi
        ;;
    health)
        if ask "$ETCD_ADVERTISE_CLIENT_URLS" endpoint health; then
            [ -s id ] || ask "$clients" member list | id_of "$ETCD_INITIAL_ADVERTISE_PEER_URLS" >id
            exit
        fi
        # A learner cannot report this. It is promoted as soon as it has caught up.
        ask "$clients" member promote "$(cat id)"
        ;;
    admit)
        id=$(member_at "$2")
        if [ -n "$id" ]; then
            # Not the first attempt. If the member is running it has joined; otherwise start over.
            ! ask "http://$2:2379" endpoint status || exit 0
            retry remove "$2"
        fi
        retry add "$1" "$2"
        ;;
    expel)
        retry remove "$2"
        ;;
esac
