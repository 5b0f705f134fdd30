apiVersion: v2
name: hello
description: A web server that responds with the name of its pod
version: 1.0.0
