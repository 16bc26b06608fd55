namespace GitOpsKafka.Tests.Support.Scenarios;

/// <summary>The manifests of the <c>archive</c> Connect cluster, whose connector copies a topic to a file.</summary>
internal static class ConnectManifests
{
    /// <summary>The only Connect worker.</summary>
    public const string Pod = "archive-connect-0";

    /// <summary>The file in <see cref="Pod"/> to which the connector writes one line per record.</summary>
    public const string OutputFile = "/tmp/archive.txt";

    /// <summary>The server of the downloads. Only the proxy resolves this name.</summary>
    public const string FileHost = "files.test";

    /// <summary>The Secret with the URL of the proxy in <c>proxy</c>, and the server's CA in <c>ca.crt</c>.</summary>
    public const string EgressSecret = "egress";

    /// <summary>
    /// Returns the KafkaConnect and its connector. The connector's class is not on the class path of the image, so it
    /// works only if the pod downloads the plugin.
    /// </summary>
    /// <param name="user">The KafkaUser of the Connect worker, or null to connect without authentication.</param>
    /// <param name="exporterSha256">The checksum of the JMX exporter, which the pod downloads too.</param>
    public static string Archive(
        string cluster,
        string? user,
        string topic,
        string pluginSha512,
        string exporterSha256
    ) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaConnect
            metadata: {name: archive, namespace: streaming}
            spec:
              clusterRef: {name: {{cluster}} }
              {{(user is null ? "" : $"userRef: {{name: {user}}}")}}
              restApi: {protection: networkPolicy}
              plugins:
                - name: file
                  artifacts: [{type: jar, url: "https://{{FileHost}}/file", sha512: "{{pluginSha512}}"}]
              metrics:
                jmxExporter: true
                jmxExporterDownload: {url: "https://{{FileHost}}/exporter.jar", sha256: "{{exporterSha256}}"}
              template:
                extraEnv:
                  - {name: HTTPS_PROXY, valueFrom: {secretKeyRef: {name: {{EgressSecret}}, key: proxy} } }
                  - {name: SSL_CERT_FILE, value: /etc/company/ca.crt}
                extraVolumes: [{name: company, secret: {secretName: {{EgressSecret}} } }]
                extraVolumeMounts: [{name: company, mountPath: /etc/company}]
              config: {offset.storage.partitions: 1, status.storage.partitions: 1}
              resources: {requests: {cpu: 50m, memory: 384Mi} }
              jvm: {heap: 256Mi}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaConnector
            metadata: {name: archive, namespace: streaming}
            spec:
              connectRef: {name: archive}
              class: org.apache.kafka.connect.file.FileStreamSinkConnector
              config:
                topics: {{topic}}
                file: {{OutputFile}}
                key.converter: org.apache.kafka.connect.storage.StringConverter
                value.converter: org.apache.kafka.connect.storage.StringConverter

            """;

    /// <summary>The user for the <c>market</c> sample, with the ACLs that the Kafka Connect guide asks for.</summary>
    public const string MarketUser = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: archivist, namespace: streaming}
        spec:
          clusterRef: {name: market}
          authentication: {type: mtls}
          acls:
            - {resource: {type: group, name: archive}, operations: [Read]}
            - resource: {type: topic, name: archive-, patternType: prefixed}
              operations: [Create, Describe, DescribeConfigs, Read, Write]
            - {resource: {type: group, name: connect-archive}, operations: [Read]}
            - {resource: {type: topic, name: sales.v1}, operations: [Read]}

        """;
}
