# Any image that has busybox on its PATH. Upload the image to Bowline before you install the chart.
image: docker.io/library/busybox:1.37
replicas: 3
# The port on the cluster's virtual IP.
port: 80
