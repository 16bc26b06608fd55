using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Runs the Java client through Kafka's console tools, with the equivalent of a librdkafka configuration.
/// </summary>
/// <param name="pods">The pods in which the client runs, or null to run it on this machine.</param>
internal sealed class JavaClient(ClientConfig client, string topic, NamespacePods? pods = null)
{
    private const string Pod = "bakery-brokers-0";

    /// <summary>Produces records with acks=all, consumes them, and asserts that they match.</summary>
    public async Task AssertRoundTripAsync(int count)
    {
        using var folder = new TempFolder("java-client");
        var settings = await WriteSettingsAsync(folder);
        var sent = Enumerable.Range(0, count).Select(number => $"{topic} {number}").ToList();
        await RunAsync(
            settings,
            string.Join('\n', sent) + "\n",
            "kafka-console-producer.sh",
            "--request-required-acks",
            "all"
        );

        var received = await RunAsync(
            settings,
            null,
            "kafka-console-consumer.sh",
            "--from-beginning",
            "--max-messages",
            $"{count}",
            "--timeout-ms",
            "30000"
        );

        Assert.Equal(
            sent.Order(StringComparer.Ordinal),
            received.Split('\n', StringSplitOptions.RemoveEmptyEntries).Order(StringComparer.Ordinal)
        );
    }

    /// <summary>Reads and acknowledges the next records of a share group. It returns fewer after a timeout.</summary>
    public async Task<string[]> ReadSharedAsync(string group, int count)
    {
        using var folder = new TempFolder("java-client");
        string[] arguments =
        [
            "org.apache.kafka.tools.consumer.ConsoleShareConsumer",
            $"--bootstrap-server={client.BootstrapServers}",
            $"--command-config={await WriteSettingsAsync(folder)}",
            $"--topic={topic}",
            $"--group={group}",
            $"--max-messages={count}",
            "--timeout-ms=60000",
        ];
        var received = await RunToolAsync("kafka-run-class.sh", input: null, arguments);
        return received.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Writes the client properties to a file.</summary>
    /// <returns>The path of the file on the machine or in the pod where the client runs.</returns>
    private async Task<string> WriteSettingsAsync(TempFolder folder)
    {
        var text = string.Join('\n', Settings()) + "\n";
        var path = pods is null ? folder.File("client.properties") : $"/tmp/{topic}.properties";
        if (pods is null)
            await File.WriteAllTextAsync(path, text);
        else
            await pods.WriteFileAsync(Pod, path, text);
        return path;
    }

    private async Task<string> RunAsync(string settings, string? input, string tool, params string[] options)
    {
        string[] arguments =
        [
            "--bootstrap-server",
            client.BootstrapServers,
            "--topic",
            topic,
            "--command-config",
            settings,
            .. options,
        ];
        return await RunToolAsync(tool, input, arguments);
    }

    private async Task<string> RunToolAsync(string tool, string? input, string[] arguments) =>
        pods is null
            ? (
                await TestDependencies
                    .Current.Kafka("4.3.1")
                    .RunToolAsync(tool, input, CancellationToken.None, arguments)
            )
                .EnsureSuccess()
                .Output
            : await pods.RunKafkaToolAsync(Pod, input, tool, arguments);

    /// <summary>
    /// Translates the librdkafka configuration to the property names of the Java client. See
    /// https://kafka.apache.org/documentation/#security_ssl_key.
    /// </summary>
    private IEnumerable<string> Settings()
    {
        yield return $"security.protocol={client.SecurityProtocol switch { SecurityProtocol.Ssl => "SSL", SecurityProtocol.SaslSsl => "SASL_SSL", _ => "PLAINTEXT" }}";
        if (client.SslEndpointIdentificationAlgorithm == SslEndpointIdentificationAlgorithm.None)
            yield return "ssl.endpoint.identification.algorithm=";
        if (client.SslCaPem is { } caBundle)
        {
            yield return "ssl.truststore.type=PEM";
            yield return $"ssl.truststore.certificates={EscapeNewlines(caBundle)}";
        }

        if (client.SslKeyPem is { } key)
        {
            yield return "ssl.keystore.type=PEM";
            yield return $"ssl.keystore.key={EscapeNewlines(key)}";
            yield return $"ssl.keystore.certificate.chain={EscapeNewlines(client.SslCertificatePem)}";
        }

        if (client.SaslUsername is { } user)
        {
            yield return "sasl.mechanism=SCRAM-SHA-512";
            yield return "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required "
                + $"username=\"{user}\" password=\"{client.SaslPassword}\";";
        }
    }

    private static string EscapeNewlines(string pem) => pem.ReplaceLineEndings("\\n");
}
