# Completes commands and options of bowline(1). The agent is not queried, because completion for "sudo bowline"
# does not run as root.

_bowline() {
    local cur prev words cword command= choices i
    _init_completion -n : || return
    local -A options=(
@options@
        [login]=--help [keygen]=--help [release]=--help [sign]=--help [show]=--help
        [backup]="--help --key --output -o"
        [kubectl]=--help [helm]=--help
        [pack]="--arch --cni-version --containerd-version --coredns-version --etcd-version --from --helm-version --help
            --mirror --output --pause-version --runc-version --traefik-version -o"
        [manage-host]="--force --help --off"
        [deploy]="--accept --first --help --key --max-failures --name --sequence --version --wait --yes -y"
    )
    [[ $prev != --base ]] || { _filedir -d; return; }
    for ((i = 1; i < cword; i++)); do
        [[ ${words[i]} == -* || ${words[i - 1]} == --@(base|host) ]] || { command=${words[i]}; break; }
    done
    if [[ -z $command ]]; then
        choices="${!options[*]} help --base --host --help --version"
    elif [[ $command == pack && $prev == pack && $cur != -* ]]; then
        choices=kubernetes
    elif [[ $cur == -* ]]; then
        choices=${options[$command]-}
    else
        _filedir
        return
    fi
    mapfile -t COMPREPLY < <(compgen -W "$choices" -- "$cur")
    __ltrim_colon_completions "$cur"
}
complete -F _bowline bowline
