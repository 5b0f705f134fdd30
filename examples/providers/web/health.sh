# Requests the page over HTTP, without depending on optional tools.
exec 3<>"/dev/tcp/$1/8080" && printf 'GET /health HTTP/1.0\r\n\r\n' >&3 && grep -qx well <&3
