using Confluent.Kafka;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests internal and external clients on every type of listener.</summary>
[Collection(RealPlatformCollection.Name)]
public sealed class ListenerTests(BakeryCluster bakery, ITestOutputHelper output) : IClassFixture<BakeryCluster>
{
    private const int RecordCount = 10_000;

    [SkippableFact]
    public async Task External_clients_produce_and_consume_through_every_listener()
    {
        Skip.If(bakery.Platform.SkipReason is not null, bakery.Platform.SkipReason);
        var status = await bakery.GetStatusAsync();
        output.WriteLine(
            string.Join(
                '\n',
                status.GetProperty("listeners").EnumerateArray().Select(listener => listener.GetRawText())
            )
        );
        var zones = (await bakery.Platform.Kubernetes.CoreV1.ListNodeAsync()).Items.ToDictionary(
            node => node.Name(),
            node => node.GetLabel("topology.kubernetes.io/zone"),
            StringComparer.Ordinal
        );
        Assert.All(status.GetProperty("nodes").EnumerateArray(), node =>
            Assert.Equal(zones[node.GetProperty("node").GetString()!], node.GetProperty("rack").GetString())
        );
        Assert.Equal(
            3,
            status
                .GetProperty("nodes")
                .EnumerateArray()
                .Select(node => node.GetProperty("rack").GetString())
                .Distinct()
                .Count()
        );

        await Parallel.ForEachAsync(await bakery.GetExternalClientConfigsAsync(), async (entry, _) =>
        {
            var (listener, client) = entry;
            await bakery.CreateTopicAsync($"bread-{listener}");
            await Traffic.AssertRoundTripAsync(client, $"bread-{listener}", RecordCount);
            output.WriteLine($"{listener}: {RecordCount} records written with acks=all and read back");
        });
    }

    /// <summary>
    /// The second client is kcat, except for SCRAM, which uses the Java client. The kcat of Debian 12 has a librdkafka
    /// older than 2.6.1, whose nonce Kafka 4 rejects (https://github.com/confluentinc/librdkafka/pull/4895).
    /// </summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Second_client_produces_and_consumes_through_every_listener()
    {
        Skip.If(bakery.Platform.SkipReason is not null, bakery.Platform.SkipReason);
        await Parallel.ForEachAsync(await bakery.GetExternalClientConfigsAsync(), async (entry, _) =>
        {
            var (listener, client) = entry;
            var topic = $"cake-{listener}";
            await bakery.CreateTopicAsync(topic);
            await (
                listener == "scram"
                    ? new JavaClient(client, topic).AssertRoundTripAsync(RecordCount)
                    : new Kcat(client, topic).AssertRoundTripAsync(RecordCount)
            );
            output.WriteLine(
                $"{(listener == "scram" ? "Java client" : "kcat")}, {listener}: "
                    + $"{RecordCount} records written with acks=all and read back"
            );
        });
    }

    /// <summary>
    /// An ingress routes by host name, so the external client uses the cluster's DNS, as the clients in pods do.
    /// </summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Clients_produce_and_consume_through_an_ingress()
    {
        Skip.If(bakery.Platform.SkipReason is not null, bakery.Platform.SkipReason);
        Skip.IfNot(
            bakery.Platform.Cluster.IsLocal,
            "This test needs the ingress controller of the harness's own nodes."
        );
        var client = await bakery.GetTlsConfigAsync("routed");
        await bakery.CreateTopicAsync("tarts");
        await bakery.CreateTopicAsync("pies");

        await Task.WhenAll(
            new Kcat(client, "tarts", bakery.Platform.Cluster).AssertRoundTripAsync(RecordCount),
            new JavaClient(client, "pies", bakery.Pods).AssertRoundTripAsync(RecordCount)
        );

        output.WriteLine(
            $"{client.BootstrapServers}: an external client and a pod each wrote {RecordCount} records with "
                + "acks=all and read them back"
        );
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Clients_in_a_pod_produce_and_consume_over_plaintext_TLS_mTLS_and_SCRAM()
    {
        Skip.If(bakery.Platform.SkipReason is not null, bakery.Platform.SkipReason);
        (string Name, int Port, ClientConfig Client)[] clients =
        [
            ("plain", 9092, new ClientConfig { SecurityProtocol = SecurityProtocol.Plaintext }),
            ("tls", 9100, await bakery.GetTlsConfigAsync("sealed")),
            ("mtls", 9093, await bakery.GetMtlsConfigAsync("known", "baker")),
            ("scram", 9101, await bakery.GetScramConfigAsync("scram", BakeryCluster.User, BakeryCluster.Password)),
        ];
        await Parallel.ForEachAsync(clients, async (entry, _) =>
        {
            var (name, port, client) = entry;
            client.BootstrapServers = string.Create(
                CultureInfo.InvariantCulture,
                $"{BakeryCluster.InternalHost}:{port}"
            );
            await bakery.CreateTopicAsync($"rolls-{name}");
            await new JavaClient(client, $"rolls-{name}", bakery.Pods).AssertRoundTripAsync(RecordCount);
            output.WriteLine(
                $"Java client in a pod, {name}: {RecordCount} records written with acks=all and read back"
            );
            if (!bakery.Platform.Cluster.IsLocal)
                return;
            await bakery.CreateTopicAsync($"buns-{name}");
            await Traffic.AssertRoundTripAsync(
                bakery.Platform.Cluster,
                "bakery-brokers-0",
                client,
                $"buns-{name}",
                RecordCount
            );
            output.WriteLine(
                $"Confluent.Kafka in a pod, {name}: {RecordCount} records written with acks=all and read back"
            );
        });
    }

    [SkippableFact]
    public async Task Clients_without_valid_credentials_are_rejected()
    {
        Skip.If(bakery.Platform.SkipReason is not null, bakery.Platform.SkipReason);
        var (anonymous, impostor) = (
            await bakery.GetTlsConfigAsync("known"),
            await bakery.GetScramConfigAsync("scram", BakeryCluster.User, "wrong")
        );

        // Each client retries for ten seconds, so run them concurrently.
        var errors = await Task.WhenAll(
            Task.Run(() => Traffic.GetConnectionErrors(anonymous)),
            Task.Run(() => Traffic.GetConnectionErrors(impostor))
        );

        Assert.NotEqual("", errors[0]);
        Assert.Contains("uthentication failed", errors[1], StringComparison.Ordinal);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task User_provided_certificate_is_renewed_without_restarts_or_client_errors()
    {
        Skip.If(bakery.Platform.SkipReason is not null, bakery.Platform.SkipReason);
        await bakery.CreateTopicAsync("scones");
        var before = await bakery.Pods.GetUidsAsync("bakery");
        // The client presents a certificate, although this listener does not request one.
        var (config, identity) = (
            await bakery.GetPublicListenerConfigAsync(),
            await bakery.IssueClientCertificateAsync("baker")
        );
        var clients = new TlsClients(config.BootstrapServers, "scones");
        using var stop = new CancellationTokenSource();
        var steady = clients.SendUntilAsync("steady", identity, config.SslCaPem, stop.Token);

        var renewal = bakery.RenewPublicCertificateAsync();
        while (!renewal.IsCompleted)
            await clients.SendOnceAsync("new connection", identity, config.SslCaPem);

        await stop.CancelAsync();
        await steady;
        var duration = await renewal;
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"The user-provided certificate was replaced in {duration.TotalSeconds:0.0} s, with "
                    + $"{clients.Sent} records and {clients.Connected} connections"
            )
        );
        Assert.True(clients.Errors.IsEmpty, string.Join('\n', clients.Errors));
        Assert.Equal(before, await bakery.Pods.GetUidsAsync("bakery"));
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task CAs_and_certificates_are_rotated_without_restarts_or_client_errors()
    {
        Skip.If(bakery.Platform.SkipReason is not null, bakery.Platform.SkipReason);
        await bakery.CreateTopicAsync("pretzels");
        var before = await bakery.Pods.GetUidsAsync("bakery");
        var clients = new TlsClients((await bakery.GetTlsConfigAsync("known")).BootstrapServers, "pretzels");
        var (oldCertificate, oldCaBundle) = (
            await bakery.IssueClientCertificateAsync("baker"),
            await bakery.GetCaBundleAsync()
        );
        using var stop = new CancellationTokenSource();
        var steady = clients.SendUntilAsync("steady", oldCertificate, oldCaBundle, stop.Token);

        var caRotation = bakery.RotateCasAsync();
        while (!caRotation.IsCompleted)
        {
            await clients.SendOnceAsync("old certificate, old trust", oldCertificate, oldCaBundle);
            await clients.SendOnceAsync(
                "new certificate, new trust",
                await bakery.IssueClientCertificateAsync("baker"),
                await bakery.GetCaBundleAsync()
            );
        }

        await stop.CancelAsync();
        await steady;
        var duration = await caRotation;
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"Both CAs and all certificates were replaced in {duration.TotalSeconds:0.0} s, with "
                    + $"{clients.Sent} records and {clients.Connected} connections"
            )
        );
        Assert.True(clients.Errors.IsEmpty, string.Join('\n', clients.Errors));
        Assert.NotEqual(oldCaBundle, await bakery.GetCaBundleAsync());
        await bakery.Platform.WaitForOperationsAsync(BakeryCluster.Namespace, "ca-rotation", "Succeeded", "Succeeded");
        Assert.Equal(before, await bakery.Pods.GetUidsAsync("bakery"));
    }
}
