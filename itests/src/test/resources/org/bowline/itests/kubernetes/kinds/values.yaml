image: example.com/busybox:1
kind: DaemonSet
strategy: RollingUpdate
script: exec /bin/busybox sleep 9999
hook: ""
objects: []
