// What a page of another generation of the Local UI gets for its script.
location.reload();
