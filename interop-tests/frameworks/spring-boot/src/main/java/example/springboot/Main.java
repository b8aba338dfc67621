// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example.springboot;

import example.common.Checks;
import example.common.Restarts;
import java.sql.SQLException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An HTTPS server in a fat jar, with the SQLite driver that Spring Boot's parent POM manages. */
@SpringBootApplication
@RestController
public class Main {
    @GetMapping("/")
    String page() throws SQLException {
        return Checks.sqliteVersion();
    }

    public static void main(String[] arguments) throws Exception {
        Restarts.of(() -> {
            try (ConfigurableApplicationContext context = SpringApplication.run(Main.class)) {
                Checks.expect(
                        "3.45.3",
                        Checks.fetch(context.getEnvironment().getRequiredProperty("local.server.port", Integer.class)));
            }
        });
    }
}
