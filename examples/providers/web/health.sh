# Asks the page over HTTP, with nothing that might not be installed.
exec 3<>"/dev/tcp/$1/8080" && printf 'GET /health HTTP/1.0\r\n\r\n' >&3 && grep -qx well <&3
