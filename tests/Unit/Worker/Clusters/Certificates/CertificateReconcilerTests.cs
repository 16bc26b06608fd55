using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Certificates;

public sealed class CertificateReconcilerTests : IDisposable
{
    private static readonly string[] SecretNames =
    [
        "orders-cluster-ca-key",
        "orders-cluster-ca",
        "orders-clients-ca-key",
        "orders-clients-ca",
        "orders-brokers-certs",
    ];

    private readonly CertificateFixture _fixture = new();

    public void Dispose() => _fixture.Dispose();

    [Fact]
    public async Task Cluster_that_does_not_exist_gets_no_certificates()
    {
        Assert.Null(await _fixture.ReconcileAsync(_fixture.CreateWorker()));
        Assert.Null(await _fixture.GetSecretAsync("orders-cluster-ca-key"));
    }

    [Fact]
    public async Task Live_cluster_gets_all_its_Secrets_and_owns_none_of_its_CAs()
    {
        await _fixture.ApplyClusterAsync();

        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        foreach (var name in SecretNames)
        {
            var secret = await _fixture.GetSecretAsync(name);
            Assert.NotNull(secret);
            Assert.Equal(
                name == "orders-brokers-certs" ? "orders" : null,
                OwnerReference.AllOf(secret).SingleOrDefault()?.Name
            );
        }

        Assert.Null(await _fixture.GetSecretAsync("orders-controllers-certs"));
        Assert.Contains(
            "Normal IssueLeaves: issue certificates: orders-brokers-0 (missing), orders-brokers-1 (missing)",
            await _fixture.GetKubernetesEventsAsync()
        );
    }

    [Fact]
    public async Task Broker_certificate_covers_all_DNS_names_of_the_broker()
    {
        await _fixture.ApplyClusterAsync();
        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        var certificate = Certificate.ReadAll(
            await _fixture.ReadSecretTextAsync("orders-brokers-certs", "orders-brokers-1.crt")
        )[0];

        Assert.Equal<string>(
            [
                "orders-bootstrap",
                "orders-bootstrap.streaming",
                "orders-bootstrap.streaming.svc",
                "orders-bootstrap.streaming.svc.cluster.local",
                "orders-brokers-1.orders-brokers.streaming.svc",
                "orders-brokers-1.orders-brokers.streaming.svc.cluster.local",
            ],
            certificate.Names
        );
    }

    [Fact]
    public async Task Second_reconcile_writes_nothing()
    {
        await _fixture.ApplyClusterAsync();
        await _fixture.ReconcileAsync(_fixture.CreateWorker());
        var before = await GetResourceVersionsAsync();

        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        Assert.Equal(before, await GetResourceVersionsAsync());
    }

    /// <summary>
    /// A tool that restores a backup owns all restored fields, including the certificate of a listener that has since
    /// been removed.
    /// </summary>
    [Fact]
    public async Task Reconciler_does_not_keep_trying_to_remove_Secret_keys_of_another_field_manager()
    {
        await _fixture.ApplyClusterAsync();
        await _fixture.ReconcileAsync(_fixture.CreateWorker());
        var secret = (await _fixture.GetSecretAsync("orders-brokers-certs"))!;
        var leftover = new System.Text.Json.Nodes.JsonObject
        {
            ["public.keystore"] = secret.At("data", "orders-brokers-0.pem")!.Value.GetString(),
        };
        await _fixture.Api.PatchAsync(secret.Key, new() { ["data"] = leftover }, "velero", default);

        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        Assert.DoesNotContain(await _fixture.GetKubernetesEventsAsync(), recorded =>
            recorded.Contains("TakeCertificates", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Worker_that_loses_a_race_uses_the_certificates_of_the_winner()
    {
        await _fixture.ApplyClusterAsync();
        var (faster, isFirst) = (_fixture.CreateWorker(), true);
        var slower = _fixture.CreateWorker(new RacingKubernetes(_fixture.Api, async key =>
            {
                if (key.Type != ResourceType.Secrets || !isFirst)
                    return;
                isFirst = false;
                await _fixture.ReconcileAsync(faster);
            }));

        var result = await _fixture.ReconcileAsync(slower);

        Assert.Equal(
            await _fixture.ReadSecretTextAsync("orders-cluster-ca-key", "ca.crt"),
            result!.State.Cluster.UsableCa!.CertificatesPem
        );
        Assert.Null(result.Plan.Step);
        await AssertConsistentAsync();
    }

    [Fact]
    public async Task Two_workers_that_race_at_every_write_produce_consistent_certificates()
    {
        await _fixture.ApplyClusterAsync();
        var (other, attempts) = (_fixture.CreateWorker(), 0);
        var worker = _fixture.CreateWorker(new RacingKubernetes(_fixture.Api, async key =>
            {
                if (key.Type != ResourceType.Secrets)
                    return;
                // Change each Secret just before this worker writes it. After eight conflicts, let the writes succeed.
                if (attempts++ < 8 && await _fixture.Api.GetAsync(key, default) is { } live)
                    await _fixture.Api.AnnotateAsync(live.Key, "example.com/turn", $"{attempts}", "kubectl");
                else if (attempts < 8)
                    await _fixture.ReconcileAsync(other);
            }));

        await _fixture.ReconcileAsync(worker);

        await AssertConsistentAsync();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    public async Task Next_worker_finishes_the_certificates_after_a_crash_at_any_write(int crashAt)
    {
        await _fixture.ApplyClusterAsync();
        var writes = 0;
        var crashing = _fixture.CreateWorker(
            new RacingKubernetes(_fixture.Api, key =>
                key.Type == ResourceType.Secrets && ++writes == crashAt
                    ? throw new KubernetesApiException(
                        System.Net.HttpStatusCode.ServiceUnavailable,
                        "",
                        "the process died"
                    )
                    : Task.CompletedTask
            )
        );
        await Assert.ThrowsAsync<KubernetesApiException>(() => _fixture.ReconcileAsync(crashing));

        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        await AssertConsistentAsync();
    }

    [Fact]
    public async Task First_CA_handles_the_entry_that_the_live_cluster_already_has()
    {
        await _fixture.ApplyClusterAsync("""{"gitopskafka.io/rotate-ca": "cluster"}""");
        await _fixture.ReconcileAsync(_fixture.CreateWorker());
        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        Assert.Equal(
            "cluster",
            (await _fixture.GetSecretAsync("orders-cluster-ca-key"))!.Annotation("gitopskafka.io/ca-rotated-for")
        );
        Assert.Null((await _fixture.GetSecretAsync("orders-cluster-ca-key"))!.At("data", "next.key"));
    }

    [Fact]
    public async Task Annotation_without_a_running_record_rotates_nothing()
    {
        await _fixture.ApplyClusterAsync();
        await _fixture.ReconcileAsync(_fixture.CreateWorker());
        var before = (await _fixture.GetSecretAsync("orders-cluster-ca-key"))!.ResourceVersion;

        await _fixture.ApplyClusterAsync("""{"gitopskafka.io/rotate-ca": "cluster"}""");
        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        Assert.Equal(before, (await _fixture.GetSecretAsync("orders-cluster-ca-key"))!.ResourceVersion);
    }

    [Fact]
    public async Task Private_keys_never_appear_in_logs_or_events()
    {
        await _fixture.ApplyClusterAsync();
        await _fixture.ReconcileAsync(_fixture.CreateWorker());
        await _fixture.Api.PatchAsync(
            new ObjectKey(ResourceType.Secrets, "streaming", "orders-cluster-ca-key"),
            new() { ["data"] = new System.Text.Json.Nodes.JsonObject { ["ca.crt"] = "aGVsbG8=" } },
            "kubectl",
            default
        );
        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        string[] keys =
        [
            await _fixture.ReadSecretTextAsync("orders-cluster-ca-key", "ca.key"),
            await _fixture.ReadSecretTextAsync("orders-clients-ca-key", "ca.key"),
            await _fixture.ReadSecretTextAsync("orders-brokers-certs", "orders-brokers-0.pem"),
        ];
        var output = string.Join('\n', [.. _fixture.Log.Lines, .. await _fixture.GetKubernetesEventsAsync()]);
        Assert.NotEmpty(_fixture.Log.Lines);
        foreach (
            var line in keys.SelectMany(key => key.Split("-----END PRIVATE KEY-----")[0].Split('\n'))
                .Where(line => line.Length > 20)
        )
        {
            Assert.DoesNotContain(line, output);
            Assert.DoesNotContain(Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes(line)), output);
        }
    }

    [Fact]
    public async Task Manual_edits_are_reported_once_with_field_and_manager_but_without_values()
    {
        await _fixture.ApplyClusterAsync();
        await _fixture.ReconcileAsync(_fixture.CreateWorker());
        _fixture.Clock.Advance(TimeSpan.FromMinutes(1));
        foreach (
            var (secret, file) in new[]
            {
                ("orders-cluster-ca", "ca.crt"),
                ("orders-clients-ca-key", "ca.key"),
                ("orders-brokers-certs", "orders-brokers-1.pem"),
            }
        )
            await _fixture.Api.PatchAsync(
                new ObjectKey(ResourceType.Secrets, "streaming", secret),
                new() { ["data"] = new System.Text.Json.Nodes.JsonObject { [file] = "aGVsbG8=" } },
                "kubectl-edit",
                default
            );

        await _fixture.ReconcileAsync(_fixture.CreateWorker());
        _fixture.Clock.Advance(TimeSpan.FromDays(300));
        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        Assert.Equal(
            [
                "kubectl-edit: Secret/streaming/orders-cluster-ca: data[ca.crt]: \"<redacted>\" → \"<redacted>\"",
                "kubectl-edit: Secret/streaming/orders-clients-ca-key: data[ca.key]: \"<redacted>\" → \"<redacted>\"",
                "kubectl-edit: Secret/streaming/orders-brokers-certs: data[orders-brokers-1.pem]: "
                    + "\"<redacted>\" → \"<redacted>\"",
            ],
            DescribeDrift()
        );
    }

    [Theory]
    [InlineData("orders-cluster-ca-key")]
    [InlineData("orders-clients-ca")]
    public async Task Manual_deletion_of_a_Secret_is_reported_as_drift(string secret)
    {
        await _fixture.ApplyClusterAsync();
        await _fixture.ReconcileAsync(_fixture.CreateWorker());
        Assert.Empty(DescribeDrift());
        await _fixture.Api.DeleteAsync(new ObjectKey(ResourceType.Secrets, "streaming", secret), null, default);

        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        Assert.Equal([$": Secret/streaming/{secret}: absent → \"recreated because it was deleted\""], DescribeDrift());
    }

    [Fact]
    public async Task Certificates_that_are_issued_outside_a_change_are_in_the_audit_log()
    {
        await _fixture.ApplyClusterAsync();

        await _fixture.ReconcileAsync(_fixture.CreateWorker());

        Assert.Contains(_fixture.PublishedEvents.OfType<PlatformEvent.WriteFinished>(), write =>
            write
                is {
                    Operation: "update-certificates",
                    Description: "generate the cluster CA",
                    Result: WriteResult.Applied
                }
        );
    }

    private IEnumerable<string> DescribeDrift() =>
        _fixture
            .PublishedEvents.OfType<PlatformEvent.DriftDetected>()
            .Select(drift =>
                $"{string.Join(", ", drift.Managers)}: {string.Join("; ", drift.Deltas.Select(PlanPrinter.Print))}"
            );

    /// <summary>
    /// Asserts that the trusted CA issued the node certificates, and that the key of each CA matches its certificate.
    /// </summary>
    private async Task AssertConsistentAsync()
    {
        foreach (var kind in new[] { "cluster", "clients" })
        {
            var reading = CertificateAuthority.Read(
                await _fixture.ReadSecretTextAsync($"orders-{kind}-ca-key", "ca.crt"),
                new PrivateKeyPem(await _fixture.ReadSecretTextAsync($"orders-{kind}-ca-key", "ca.key")),
                _fixture.Clock.GetUtcNow()
            );
            Assert.IsType<CaReadResult.Usable>(reading);
            Assert.Equal(
                await _fixture.ReadSecretTextAsync($"orders-{kind}-ca-key", "ca.crt"),
                await _fixture.ReadSecretTextAsync($"orders-{kind}-ca", "ca.crt")
            );
            Assert.Equal(
                await _fixture.ReadSecretTextAsync($"orders-{kind}-ca", "ca.crt"),
                await _fixture.ReadSecretTextAsync("orders-brokers-certs", $"{kind}-ca.crt")
            );
        }

        var caCertificate = Certificate
            .ReadAll(await _fixture.ReadSecretTextAsync("orders-cluster-ca", "ca.crt"))
            .Single();
        foreach (var pod in new[] { "orders-brokers-0", "orders-brokers-1" })
            Assert.Equal(
                caCertificate.KeyId,
                Certificate
                    .ReadAll(await _fixture.ReadSecretTextAsync("orders-brokers-certs", $"{pod}.crt"))[0]
                    .IssuerKeyId
            );
    }

    private async Task<string[]> GetResourceVersionsAsync() =>
        [
            .. (await Task.WhenAll(SecretNames.Select(_fixture.GetSecretAsync))).Select(secret =>
                secret!.ResourceVersion
            ),
        ];
}
