// Polyfills for the browser features that the Local UI needs and HtmlUnit lacks.

// Files in tests are smaller than one slice.
File.prototype.slice = function () {
  return this;
};

// Stores the copied text in an attribute, where tests can read it.
navigator.clipboard = {
  writeText: function (text) {
    document.documentElement.setAttribute('data-copied', text);
    return Promise.resolve();
  },
};

// Replaces import(). EsModules has already converted the module into a script that evaluates to its exports.
window.importModule = function (url) {
  return fetch(url).then(function (answer) {
    if (!answer.ok) throw new TypeError('Failed to fetch ' + url);
    return answer.text().then(function (script) {
      return new Function('return ' + script)();
    });
  });
};

// Emulates EventSource by polling the fake agent four times a second.
window.EventSource = function (url) {
  var self = this;
  var listeners = {};
  var from = -1;
  self.readyState = 0;
  EventSource.open++;
  self.close = function () {
    if (self.readyState !== 2) EventSource.open--;
    self.readyState = 2;
  };
  self.addEventListener = function (name, listener) {
    (listeners[name] = listeners[name] || []).push(listener);
  };
  function take(answer) {
    if (self.readyState === 2) return;
    if (self.readyState === 0) {
      self.readyState = 1;
      self.onopen();
    }
    from = answer.next;
    answer.events.forEach(function (event) {
      if (event.name === 'end') {
        self.close();
        self.onerror();
      } else {
        (listeners[event.name] || []).forEach(function (listener) {
          listener({ data: JSON.stringify(event.data) });
        });
      }
    });
  }
  function ask() {
    if (self.readyState === 2) return;
    var request = new XMLHttpRequest();
    request.open('GET', '/fake/events?from=' + from);
    request.onload = function () {
      take(JSON.parse(request.responseText));
      setTimeout(ask, 250);
    };
    request.send();
  }
  setTimeout(ask, 10);
};
EventSource.CLOSED = 2;
EventSource.open = 0;

// Records an abort in the signal. A request that was already sent still completes.
window.AbortController = function () {
  var signal = { aborted: false, addEventListener: function () {}, removeEventListener: function () {} };
  this.signal = signal;
  this.abort = function () {
    signal.aborted = true;
  };
};
