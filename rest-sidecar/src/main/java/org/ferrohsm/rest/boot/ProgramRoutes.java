// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.security.SecureRandom;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.rest.api.AuditRoutes;
import org.ferrohsm.rest.api.CertificateRoutes;
import org.ferrohsm.rest.api.ChangeRoutes;
import org.ferrohsm.rest.api.EventRoutes;
import org.ferrohsm.rest.api.FileRoutes;
import org.ferrohsm.rest.api.IssuerRoutes;
import org.ferrohsm.rest.api.KeyCalls;
import org.ferrohsm.rest.api.KeyRoutes;
import org.ferrohsm.rest.api.OperationRoutes;
import org.ferrohsm.rest.api.ReleaseRoutes;
import org.ferrohsm.rest.api.RequestEvents;
import org.ferrohsm.rest.api.RequestRoutes;
import org.ferrohsm.rest.api.StatusRoutes;
import org.ferrohsm.rest.api.UploadedCalls;
import org.ferrohsm.rest.api.Uploads;
import org.ferrohsm.rest.http.Capacity;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.http.Waits;
import org.ferrohsm.rest.transit.TransitCiphers;
import org.ferrohsm.rest.transit.TransitKeys;
import org.ferrohsm.rest.transit.TransitPublicKeys;
import org.ferrohsm.rest.transit.TransitSettings;
import org.ferrohsm.rest.transit.TransitSignatures;
import org.ferrohsm.rest.transit.TransitTools;
import org.ferrohsm.rest.watch.UnsavedChanges;

/** The routes by which programs use keys and follow requests: those of the HTTP API and of the transit API. */
record ProgramRoutes(
        ServiceOperations service,
        KeyCalls calls,
        IssuerOperations issuers,
        Capacity capacity,
        Waits waits,
        UnsavedChanges unsaved) {

    void addTo(Router router) {
        new ChangeRoutes(calls).addTo(router);
        new ReleaseRoutes(calls.keys()).addTo(router);
        new OperationRoutes(service, calls, new UploadedCalls(service, new Uploads(capacity.largestUpload())))
                .addTo(router);
        new CertificateRoutes(service, calls).addTo(router);
        new FileRoutes(calls).addTo(router);
        new IssuerRoutes(issuers).addTo(router);
        new TransitCiphers(service, calls, new SecureRandom()).addTo(router);
        new TransitSignatures(service, calls).addTo(router);
        new KeyRoutes(service, calls).addTo(router);
        new RequestRoutes(service).addTo(router);
        new StatusRoutes(service).addTo(router);
        new AuditRoutes(service).addTo(router);
        new EventRoutes(service).addTo(router);
        new RequestEvents(service, waits).addTo(router);
        new TransitKeys(service, calls).addTo(router);
        new TransitSettings(service, calls, unsaved::warning).addTo(router);
        new TransitPublicKeys(service, calls).addTo(router);
        new TransitTools(service, new SecureRandom()).addTo(router);
    }
}
