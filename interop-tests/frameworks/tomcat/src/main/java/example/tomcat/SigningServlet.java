// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example.tomcat;

import example.common.Checks;
import example.common.Restarts;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import org.ferrohsm.jca.FerroHsmProvider;

/** A web application with the provider in WEB-INF/lib, in a server that has Bouncy Castle 1.70. */
@WebServlet("/")
public class SigningServlet extends HttpServlet {
    private static final FerroHsmProvider PROVIDER = new FerroHsmProvider();

    @Override
    public void init() {
        Security.addProvider(PROVIDER);
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        try {
            Provider bouncyCastle = Checks.provider("org.bouncycastle.jce.provider.BouncyCastleProvider");
            Checks.expect("1.7", bouncyCastle.getVersionStr());
            Checks.sign(PROVIDER, bouncyCastle);
            response.getWriter().println(Restarts.usage());
        } catch (GeneralSecurityException | IOException | ReflectiveOperationException | InterruptedException e) {
            throw new ServletException(e);
        }
    }

    @Override
    public void destroy() {
        Security.removeProvider(FerroHsmProvider.NAME);
        PROVIDER.close();
    }
}
