#!/bin/sh
# Generates the test certificates. Their keys are published, so never use them outside tests.
set -e
cd "$(dirname "$0")"
ec='-newkey ec -pkeyopt ec_paramgen_curve:P-256'
new() { name=$1; shift; openssl req -x509 -nodes -days 36500 -subj "/CN=$name" -out "$name.crt" -keyout "$name.key" "$@"; }
signed() { new "$@" -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE; }
new ca $ec
signed edge $ec -addext 'subjectAltName=DNS:edge.site.test,DNS:*.hosts.site.test'
signed renewed -newkey rsa:2048 -addext subjectAltName=DNS:edge.site.test
signed client -key edge.key -addext subjectAltName=DNS:edge.site.test -addext extendedKeyUsage=clientAuth
openssl pkey -in edge.key -traditional -out edge-traditional.key
openssl pkey -in renewed.key -traditional -out renewed-traditional.key
openssl pkey -in edge.key -aes256 -passout pass:secret -out encrypted.key
rm -f client.key
