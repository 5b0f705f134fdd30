#!/bin/sh
# Writes hello-VERSION.tar, an image as "docker save" would write it, and hello-VERSION.yaml, which runs that image.
set -eu
[ $# -eq 2 ] || { echo "Usage: pack.sh VERSION FOLDER" >&2; exit 2; }
version=$1
busybox=$(command -v busybox) || { echo "pack.sh: install busybox" >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mkdir -p "$work/root/bin"
cp "$busybox" "$work/root/bin/"
for library in $(ldd "$busybox" 2>/dev/null | grep -o '/[^ ]*'); do cp --parents "$library" "$work/root"; done
echo "$version" >"$work/root/version"
tar -C "$work/root" --owner=0 --group=0 -cf "$work/layer.tar" .

architecture=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
layer=sha256:$(sha256sum <"$work/layer.tar" | cut -c1-64)
printf '{"os":"linux","architecture":"%s","config":{},"rootfs":{"type":"layers","diff_ids":["%s"]}}' \
    "$architecture" "$layer" >"$work/config.json"
printf '[{"Config":"config.json","RepoTags":["example.org/hello:%s"],"Layers":["layer.tar"]}]' \
    "$version" >"$work/manifest.json"
tar -C "$work" -cf "$2/hello-$version.tar" manifest.json config.json layer.tar
sed "s|example.org/hello:1|example.org/hello:$version|" "$(dirname "$0")/hello.yaml" >"$2/hello-$version.yaml"
