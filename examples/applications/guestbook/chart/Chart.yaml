apiVersion: v2
name: guestbook
description: A guestbook with a web tier and a PostgreSQL database
version: 1.0.0
