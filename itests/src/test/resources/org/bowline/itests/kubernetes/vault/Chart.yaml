apiVersion: v2
name: vault
version: 1.0.0
description: Stores its generated password in its volume, and does not start with another one.
