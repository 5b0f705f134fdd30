apiVersion: v2
name: unscheduled
version: 1.0.0
description: A volume and pod objects that cost the kubelet nothing, for the benchmark of the controllers.
