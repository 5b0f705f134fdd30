apiVersion: v2
name: small
version: 1.0.0
description: One idle pod with two volumes, for the benchmark of the pages.
