(function () {
  "use strict";
  var sheet = document.getElementById("sheet");

  function offer(id, act) {
    var button = document.getElementById(id);
    var label = button.textContent;
    button.hidden = false;
    button.addEventListener("click", function () {
      act(function (text) {
        button.textContent = text;
        setTimeout(function () { button.textContent = label; }, 2000);
      });
    });
  }

  var figures = document.getElementById("figures");
  if (figures) {
    // as a selection it is pasted as a table
    offer("copy-figures", function (done) {
      var selection = window.getSelection();
      selection.selectAllChildren(figures);
      // without the estimate above them, the measurements would mislead
      if (sheet.querySelector(".answer ~ .scroll")) {
        selection.getRangeAt(0).setStartBefore(sheet.querySelector(".answer"));
      }
      done(document.execCommand("copy") ? "Copied" : "Press Ctrl+C");
      selection.removeAllRanges();
    });
    offer("copy-picture", function (done) {
      picture(function (blob) {
        var save = function () {
          var link = document.createElement("a");
          link.href = URL.createObjectURL(blob);
          link.download = document.title + ".png";
          link.click();
          done("Saved");
        };
        try {
          navigator.clipboard
            .write([new ClipboardItem({ "image/png": blob })])
            .then(function () { done("Copied"); }, save);
        } catch (e) {
          save();
        }
      });
    });
  }

  // the sheet as it stands here, on white, at twice the size
  function picture(use) {
    var margin = 24;
    var width = sheet.offsetWidth + 2 * margin;
    var height = sheet.offsetHeight;
    var copy = sheet.cloneNode(true);
    copy.querySelector(".tools").remove();
    copy.style.padding = "24px " + margin + "px";
    var svg = element("svg", { class: "light", width: width, height: height });
    var style = svg.appendChild(element("style", {}));
    style.textContent = document.querySelector("style").textContent;
    var body = document.createElement("body");
    body.appendChild(copy);
    svg.appendChild(element("foreignObject", { width: "100%", height: "100%" })).appendChild(body);
    var image = new Image();
    image.onload = function () {
      var canvas = document.createElement("canvas");
      canvas.width = 2 * width;
      canvas.height = 2 * height;
      var context = canvas.getContext("2d");
      context.scale(2, 2);
      context.drawImage(image, 0, 0);
      canvas.toBlob(use);
    };
    image.src = "data:image/svg+xml;charset=utf-8," + encodeURIComponent(new XMLSerializer().serializeToString(svg));
  }

  function element(name, attributes) {
    var made = document.createElementNS("http://www.w3.org/2000/svg", name);
    Object.keys(attributes).forEach(function (key) { made.setAttribute(key, attributes[key]); });
    return made;
  }

  // what a chart says of a point, at once and in readable letters
  var tip = document.createElement("div");
  tip.id = "tip";
  tip.hidden = true;
  document.body.appendChild(tip);
  // of a drawing itself the title is its name, and is left where it is
  document.querySelectorAll("svg * > title").forEach(function (title) {
    title.parentNode.dataset.tip = title.textContent;
  });
  document.addEventListener("pointermove", function (event) {
    var mark = event.target.closest ? event.target.closest("[data-tip]") : null;
    tip.hidden = !mark;
    if (mark) {
      var title = mark.querySelector("title");
      if (title) {
        title.remove();
      }
      tip.textContent = mark.getAttribute("data-tip");
      var y = event.clientY - tip.offsetHeight - 12;
      tip.style.left = Math.max(8, Math.min(event.clientX + 14, innerWidth - tip.offsetWidth - 8)) + "px";
      tip.style.top = (y > 8 ? y : event.clientY + 18) + "px";
    }
  });
})();
