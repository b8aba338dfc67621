// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package example.wss4j;

import example.common.Checks;
import example.common.Restarts;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import javax.xml.parsers.DocumentBuilderFactory;
import org.apache.wss4j.common.crypto.Crypto;
import org.apache.wss4j.common.crypto.CryptoFactory;
import org.apache.wss4j.common.ext.WSPasswordCallback;
import org.apache.wss4j.common.util.KeyUtils;
import org.apache.wss4j.dom.WSConstants;
import org.apache.wss4j.dom.engine.WSSConfig;
import org.apache.wss4j.dom.engine.WSSecurityEngine;
import org.apache.wss4j.dom.handler.RequestData;
import org.apache.wss4j.dom.message.WSSecEncrypt;
import org.apache.wss4j.dom.message.WSSecHeader;
import org.apache.wss4j.dom.message.WSSecSignature;
import org.w3c.dom.Document;

/** Signs and encrypts SOAP messages, and reads them with a key of the token. */
public final class Main {
    private static final String MESSAGE =
            "<s:Envelope xmlns:s='http://schemas.xmlsoap.org/soap/envelope/'><s:Body><order>42 apples</order></s:Body></s:Envelope>";

    public static void main(String[] arguments) throws Exception {
        WSSConfig.init();
        Restarts.of(() -> {
            Properties settings = new Properties();
            settings.put("org.apache.wss4j.crypto.merlin.keystore.type", "FERROHSM");
            settings.put("org.apache.wss4j.crypto.merlin.keystore.file", "token.conf");
            settings.put("org.apache.wss4j.crypto.merlin.keystore.password", System.getenv("PIN"));
            Crypto crypto = CryptoFactory.getInstance(settings);
            for (String transport : List.of(WSConstants.KEYTRANSPORT_RSAOAEP, WSConstants.KEYTRANSPORT_RSA15)) {
                for (String cipher : List.of(WSConstants.AES_128, WSConstants.AES_256)) {
                    receive(crypto, send(crypto, transport, cipher));
                }
            }
        });
    }

    private static Document send(Crypto crypto, String transport, String cipher) throws Exception {
        Document message = DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(MESSAGE.getBytes(StandardCharsets.UTF_8)));
        WSSecHeader header = new WSSecHeader(message);
        header.insertSecurityHeader();
        WSSecSignature signature = new WSSecSignature(header);
        signature.setUserInfo("office", "");
        signature.setSignatureAlgorithm(WSConstants.RSA_SHA256);
        signature.build(crypto);
        WSSecEncrypt encryption = new WSSecEncrypt(header);
        encryption.setUserInfo("office");
        encryption.setKeyEncAlgo(transport);
        encryption.setSymmetricEncAlgorithm(cipher);
        return encryption.build(crypto, KeyUtils.getKeyGenerator(cipher).generateKey());
    }

    private static void receive(Crypto crypto, Document message) throws Exception {
        Checks.expect(0, message.getElementsByTagName("order").getLength());
        RequestData request = new RequestData();
        request.setDecCrypto(crypto);
        request.setSigVerCrypto(crypto);
        request.setAllowRSA15KeyTransportAlgorithm(true);
        request.setCallbackHandler(callbacks -> ((WSPasswordCallback) callbacks[0]).setPassword(""));
        Checks.expect(
                Set.of(WSConstants.SIGN, WSConstants.ENCR),
                new WSSecurityEngine()
                        .processSecurityHeader(message, request)
                        .getActionResults()
                        .keySet());
        Checks.expect("42 apples", message.getElementsByTagName("order").item(0).getTextContent());
    }
}
