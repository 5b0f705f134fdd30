mode: normal
image: example.com/busybox:1
licence: none
