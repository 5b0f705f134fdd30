// Served in place of an outdated script, so that the browser loads the current Local UI.
location.reload();
