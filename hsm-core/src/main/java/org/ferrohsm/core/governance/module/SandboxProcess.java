// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.module;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.sandbox.Order;
import org.ferrohsm.sandbox.Outcome;

/**
 * The child JVM that runs modules. It inherits neither the environment nor the open files of this process, and exits
 * when its standard input is closed.
 */
final class SandboxProcess implements AutoCloseable {
    /**
     * The JVM's options. They keep it small, and keep it from writing files or anything but answers to its standard
     * output.
     */
    private static final List<String> OPTIONS = List.of(
            "-Xmx64m",
            "-Xss8m",
            "-Xshare:auto",
            "-XX:+UseSerialGC",
            "-XX:CompressedClassSpaceSize=32m",
            "-XX:ReservedCodeCacheSize=32m",
            // Lets the JIT compile the interpreter's main loop, which is a huge method.
            "-XX:-DontCompileHugeMethods",
            "-XX:-OmitStackTraceInFastThrow",
            "-XX:-UsePerfData",
            "-XX:+DisableAttachMechanism",
            "-XX:+SuppressFatalErrorMessage",
            "-XX:-CreateCoredumpOnCrash",
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable");

    private final Process process;
    private final SandboxJars jars;
    private final DataOutputStream orders;
    private final DataInputStream outcomes;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "ferrohsm-sandbox-timer");
        thread.setDaemon(true);
        return thread;
    });
    private volatile boolean abandoned;

    private SandboxProcess(Process process, SandboxJars jars) {
        this.process = process;
        this.jars = jars;
        orders = new DataOutputStream(process.getOutputStream());
        outcomes = new DataInputStream(process.getInputStream());
        timer.setRemoveOnCancelPolicy(true);
        // The timer's thread ends when it is idle. So the timer is never shut down, and never rejects a late task.
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    static SandboxProcess start() {
        SandboxJars jars = SandboxJars.find();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(List.of("-cp", jars.classPath(), "org.ferrohsm.sandbox.Main"));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(new File("/")).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        // In an ASCII locale, Java cannot open jars in a folder whose name has other characters.
        builder.environment().put("LC_ALL", "C.UTF-8");
        try {
            return new SandboxProcess(builder.start(), jars);
        } catch (IOException e) {
            jars.close();
            throw Fault.DEVICE_ERROR.because(
                    "cannot start the process for the policy's modules (" + e.getMessage()
                            + "): allow this program to run Java, or use a daemon",
                    e);
        }
    }

    boolean isAlive() {
        return !abandoned && process.isAlive();
    }

    /**
     * Sends an order to the process and returns its answer. If none arrives in time, it kills the process and throws
     * DEVICE_ERROR.
     */
    Outcome ask(Order order, Duration within) {
        Future<?> alarm = timer.schedule(this::giveUp, within.toMillis(), TimeUnit.MILLISECONDS);
        try {
            order.write(orders);
            return Outcome.read(outcomes);
        } catch (IOException e) {
            String what = abandoned ? "did not answer within " + within.toSeconds() + " s" : "has died";
            giveUp();
            throw Fault.DEVICE_ERROR.because(
                    "the process for the policy's modules " + what
                            + ", so nothing was done: the next call starts another",
                    e);
        } finally {
            alarm.cancel(false);
            jars.close();
        }
    }

    private void giveUp() {
        abandoned = true;
        process.destroyForcibly();
    }

    @Override
    public void close() {
        giveUp();
    }
}
