# yaml-language-server: $schema=../../../bundles/bowline-site/src/main/resources/org/bowline/site/file/site.schema.json
#
# A cluster with two applications over HTTPS and a daily backup. See README.md for the files that it needs.
name: ferry
version: 1

variables:
  ship:
    description: The name of the ship, in lower case
    example: aurora
  virtualIp:
    description: An unused address in the hosts' subnet
    type: address
  backupHost:
    description: The host with the backup disk
    type: host
  backupDisk:
    description: Where that disk is mounted
    default: /mnt/backup
  backupKey:
    description: The public key for backups, which starts with age1
    # A real site file contains the key itself, and the private key stays at home.

settings:
  bowline.ingress:
    domain: ${ship}.internal

kubernetes:
  name: ${ship}
  bundle: kubernetes-1.34.3-amd64.tar
  controlPlane: 3
  workers: all
  parameters:
    virtual-ip: ${virtualIp}

applications:
  - name: guestbook
    package: guestbook-1.0.0.tar
    values:
      title: Welcome aboard ${ship}
      ingress:
        domain: ${ship}.internal
  - name: logbook
    package: guestbook-1.0.0.tar
    values:
      title: Log
      theme: dark
      port: 8081
      ingress:
        domain: ${ship}.internal

backup:
  host: ${backupHost}
  directory: ${backupDisk}
  publicKeys: ${backupKey}
  keep: 14
