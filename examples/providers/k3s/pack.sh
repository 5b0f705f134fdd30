#!/bin/sh
# Packs a k3s binary into a provider. Run it on a machine of the same architecture as the hosts.
set -eu
if [ $# != 2 ]; then
    echo "usage: $0 K3S IMAGES" >&2
    echo "IMAGES is k3s-images.txt or the airgap image archive of the same release" >&2
    exit 2
fi
here=$(dirname "$0")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() {
    echo "$1" >&2
    exit 1
}

cp "$1" "$work/k3s"
chmod 755 "$work/k3s"
version=$("$work/k3s" --version | sed -n 's/^k3s version v\(1\.[0-9][^ ]*\).*/\1/p')
[ -n "$version" ] || fail "$1 does not tell a version of k3s"
minor=$(echo "$version" | cut -d . -f 2)
[ "$minor" -ge 30 ] || fail "k3s $version is too old: this provider needs 1.30 or later"

case $2 in
    *.txt) images=$(cat "$2") ;;
    *) images=$(tar -xOf "$2" manifest.json | tr -d ' \n' | grep -o '"RepoTags":\[[^]]*' | cut -d '[' -f 2 | tr '",' '  ') ;;
esac
[ -n "$images" ] || fail "$2 names no images"

cp "$here/node.sh" "$here/cleanup.sh" "$here/provider.yaml" "$work"
echo "$version" >"$work/version"
cat >>"$work/provider.yaml" <<END

version: $version

upgrade:
  from: [1.$((minor - 1)), 1.$minor]
  warning: >-
    k3s has no simple way back. An older version may not read what a newer one wrote, and then you must restore a
    snapshot of etcd by hand. Each server that is running takes one before its turn.

needs:
  host: [root, default-route, linux/$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')]
  programs: [findmnt]
  ports: [10250, 8472/udp]
  images:
$(printf '    - %s\n' $images)
END
tar -C "$work" --format=ustar -cf "k3s-$version.provider" provider.yaml node.sh cleanup.sh version k3s
echo "k3s-$version.provider"
