# What a member of etcd has to do and to be told when members come and go: member.sh ACTION CLIENT-URLS ...
set -eu
action=$1 clients=$2
shift 2

ask() {
    ETCDCTL_ENDPOINTS=$1 ETCDCTL_DIAL_TIMEOUT=1s
    export ETCDCTL_ENDPOINTS ETCDCTL_DIAL_TIMEOUT
    shift
    etcdctl "$@"
}

# A line of each member: id, state, name, URL for members, URL for clients, whether it is a learner.
id_of() {
    awk -F ', ' -v url="$1" '$4 == url { print $1 }'
}

# Nothing if nobody is there; fails if nobody answers.
member_at() {
    members=$(ask "$clients" member list) && printf '%s\n' "$members" | id_of "http://$1:2380"
}

# Etcd lets members come and go only while all others have been there for five seconds. Where an answer was lost, the
# next look tells that it is done.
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

# Without a vote at first: a second member that does not come up would bring the first one to a halt.
add() {
    id=$(member_at "$2") && { [ -n "$id" ] || ask "$clients" member add "$1" --learner --peer-urls="http://$2:2380"; }
}

initial() {
    printf 'export ETCD_INITIAL_CLUSTER_STATE=%s ETCD_INITIAL_CLUSTER=%s\n' "$1" "$2" >initial
}

# Under another id than before it was admitted anew, and what it has belongs to a member that is gone. That is only
# put aside: who was asked may know less than others, and is asked again before the next start.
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
        # A learner cannot say so. It gets its vote as soon as it knows what the others know.
        ask "$clients" member promote "$(cat id)"
        ;;
    admit)
        id=$(member_at "$2")
        if [ -n "$id" ]; then
            # Not for the first time. If it runs it has come; else it begins anew.
            ! ask "http://$2:2379" endpoint status || exit 0
            retry remove "$2"
        fi
        retry add "$1" "$2"
        ;;
    expel)
        retry remove "$2"
        ;;
esac
