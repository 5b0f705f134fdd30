package org.bowline.rest;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Throws the exception that Felix throws when a servlet is unregistered between lookup and invocation. */
final class UnregisteredServlet extends HttpServlet {
    static final String PATH = "/hosts/unregistered";

    private static final long serialVersionUID = 1L;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        throw new ServletException("Servlet has been unregistered");
    }
}
