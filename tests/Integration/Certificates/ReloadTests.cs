using System.Diagnostics;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Integration.Certificates;

/// <summary>Tests certificate rotation on a real broker while clients are connected.</summary>
public sealed class ReloadTests(ITestOutputHelper output)
{
    [SkippableTheory]
    [Trait("Category", "Soak")]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Rotation_of_both_cas_causes_no_client_errors(string version)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        await using var environment = await CertificateEnvironment.StartAsync(
            TestDependencies.Current.KafkaDistributions.Single(kafka => kafka.Version.ToString() == version)
        );
        var clients = new TlsClients(environment.BootstrapServers, "orders.v1");
        var (oldClient, oldTrust) = (
            await environment.IssueClientCertificateAsync(),
            await environment.GetClusterTrustPemAsync()
        );
        await clients.SendOnceAsync("first", oldClient, oldTrust);
        Assert.True(clients.Errors.IsEmpty, string.Join(Environment.NewLine, clients.Errors));
        using var stop = new CancellationTokenSource();
        var longLivedClient = clients.SendUntilAsync("steady", oldClient, oldTrust, stop.Token);

        await environment.AnnotateAsync(RotationRequests.Annotation, "cluster,clients");
        await environment.WaitForCachedAnnotationAsync(RotationRequests.Annotation, "cluster,clients");
        var (started, passes) = (Stopwatch.GetTimestamp(), 0);
        for (var isPending = true; isPending; passes++)
        {
            Assert.True(passes < 40, "the rotation did not finish");
            isPending = await environment.ReconcileAsync();
            await clients.SendOnceAsync("old certificate, old trust", oldClient, oldTrust);
            await clients.SendOnceAsync(
                "new certificate, new trust",
                await environment.IssueClientCertificateAsync(),
                await environment.GetClusterTrustPemAsync()
            );
        }

        await stop.CancelAsync();
        await longLivedClient;
        Assert.True(clients.Errors.IsEmpty, string.Join(Environment.NewLine, clients.Errors));
        Assert.Equal(
            "CN=orders cluster CA v2",
            Assert.Single(await environment.GetTrustedCertificatesAsync(CaKind.Cluster)).Subject
        );
        Assert.Equal(
            ["CN=orders clients CA v1", "CN=orders clients CA v2"],
            (await environment.GetTrustedCertificatesAsync(CaKind.Clients)).Select(certificate => certificate.Subject)
        );
        Assert.Contains("PromoteAuthority", await environment.GetEventReasonsAsync());
        Assert.True(environment.Broker.IsRunning);
        output.WriteLine(
            $"Kafka {version}: {passes} passes, {environment.Kafka.Reloads} reloads, {clients.Sent} records "
                + $"without an error in {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s"
        );
    }
}
