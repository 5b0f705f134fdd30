host: second.site.internal
