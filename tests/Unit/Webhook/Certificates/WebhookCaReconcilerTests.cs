using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Tests.Unit.Webhook.Certificates;

public sealed class WebhookCaReconcilerTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly FakeWebhookConfigurationApi _api = new();
    private readonly ReplicaProcess _first;
    private readonly ReplicaProcess _second;

    public WebhookCaReconcilerTests()
    {
        _first = new ReplicaProcess(_api, "webhook-0", Now);
        _second = new ReplicaProcess(_api, "webhook-1", Now);
    }

    [Fact]
    public async Task First_replica_creates_the_ca_and_all_replicas_share_it()
    {
        Assert.NotNull(_first.Serving.NotReadyReason);

        await ReconcileBothAsync();

        var ca = Assert.Single(_api.Trusted);
        Assert.Equal(ca.KeyId, _first.IssuerKeyId);
        Assert.Equal(ca.KeyId, _second.IssuerKeyId);
        Assert.NotEqual(_first.ServedCertificate, _second.ServedCertificate);
        Assert.Equal("gitopskafka-webhook.gitopskafka.svc", Assert.Single(_first.ServedCertificate!.Names));
        Assert.Null(_first.Serving.NotReadyReason);
        AssertChainsTo(_first.Serving.Current!.Certificate, ca);
    }

    [Fact]
    public async Task Old_ca_is_trusted_until_every_replica_serves_a_certificate_from_the_new_ca()
    {
        await ReconcileBothAsync();
        var oldCa = Assert.Single(_api.Trusted);
        _api.RequestRotation("2027-01");

        await _first.ReconcileAsync();
        Assert.Equal(2, _api.Trusted.Length);
        Assert.Equal(oldCa.KeyId, _first.IssuerKeyId);
        AdvanceTime(TimeSpan.FromSeconds(10));
        await _first.ReconcileAsync();
        Assert.NotEqual(oldCa.KeyId, _first.IssuerKeyId);
        Assert.Contains(oldCa, _api.Trusted);
        await _second.ReconcileAsync();
        AdvanceTime(TimeSpan.FromSeconds(10));
        await _second.ReconcileAsync();

        Assert.Equal(_first.IssuerKeyId, Assert.Single(_api.Trusted).KeyId);
        Assert.Equal(_first.IssuerKeyId, _second.IssuerKeyId);
    }

    [Fact]
    public async Task Manual_change_to_the_ca_bundle_is_reverted()
    {
        await ReconcileBothAsync();
        var trusted = _api.Trusted;

        _api.SetCaBundle("");
        await _first.ReconcileAsync();

        Assert.Equal<Certificate>(trusted, _api.Trusted);
        Assert.Null(_first.Serving.NotReadyReason);
    }

    [Fact]
    public async Task Ca_bundle_is_injected_when_the_mutating_webhook_is_installed()
    {
        await ReconcileBothAsync();
        _api.InstallMutatingWebhook();

        await _first.ReconcileAsync();

        Assert.NotNull(_api.GetCaBundle(FakeWebhookConfigurationApi.MutatingConfiguration));
        Assert.Equal(
            _api.GetCaBundle(FakeWebhookConfigurationApi.ValidatingConfiguration),
            _api.GetCaBundle(FakeWebhookConfigurationApi.MutatingConfiguration)
        );
    }

    /// <summary>
    /// Replicas that run an older version or use certificate files keep serving until the rollout finishes.
    /// </summary>
    [Fact]
    public async Task Previously_trusted_ca_stays_in_the_bundle_for_a_few_days()
    {
        var externalCa = CertificateAuthority.Create("by hand", TimeSpan.FromDays(3650), Now).Certificate;
        _api.SetCaBundle(externalCa.Pem);

        await ReconcileBothAsync();
        Assert.Equal(_first.IssuerKeyId, _api.Trusted[0].KeyId);
        Assert.Equal(externalCa, _api.Trusted[1]);
        await RunForAsync(days: 4);

        Assert.DoesNotContain(externalCa, _api.Trusted);
    }

    /// <summary>
    /// The Secret either predates a switch to certificate files and back, or is a copy from before a rotation.
    /// </summary>
    [Fact]
    public async Task Previously_trusted_ca_stays_in_the_bundle_even_if_the_Secret_has_another_ca()
    {
        await ReconcileBothAsync();
        var externalCa = CertificateAuthority.Create("by hand", TimeSpan.FromDays(3650), Now).Certificate;
        _api.SetCaBundle(externalCa.Pem);

        await ReconcileBothAsync();
        Assert.Contains(externalCa, _api.Trusted);
        Assert.Contains(_api.Trusted, ca => ca.KeyId == _first.IssuerKeyId);
        await RunForAsync(days: 4);

        Assert.Equal(_first.IssuerKeyId, Assert.Single(_api.Trusted).KeyId);
    }

    [Fact]
    public async Task Lost_ca_is_replaced_while_the_replicas_remain_trusted()
    {
        await ReconcileBothAsync();
        var lostCa = Assert.Single(_api.Trusted);
        _api.Edit(FakeWebhookConfigurationApi.Secret, live => live.Remove("data"));

        await ReconcileBothAsync();

        Assert.Equal(2, _api.Trusted.Length);
        Assert.Equal(lostCa.KeyId, _first.IssuerKeyId);
        AdvanceTime(TimeSpan.FromSeconds(10));
        await ReconcileBothAsync();
        Assert.Equal(_api.Trusted[0].KeyId, _first.IssuerKeyId);
    }

    [Fact]
    public async Task Certificates_are_renewed_before_they_expire()
    {
        await ReconcileBothAsync();
        var first = Assert.Single(_api.Trusted);

        await RunForAsync(days: 250);

        Assert.NotEqual(first, Assert.Single(_api.Trusted));
        Assert.True(_first.ServedCertificate!.NotAfter > _first.Time.GetUtcNow() + TimeSpan.FromHours(20));
    }

    /// <summary>The alert GitOpsKafkaWebhookCertificate fires one day before the certificate expires.</summary>
    [Fact]
    public async Task Certificate_of_a_restarted_container_is_renewed_more_than_a_day_before_it_expires()
    {
        await ReconcileBothAsync();
        var restarted = new ReplicaProcess(_api, _first.Name, Now.AddHours(30));

        for (var hours = 0; hours < 72; hours++)
        {
            Assert.Null(await restarted.ReconcileAsync());
            Assert.True(
                restarted.ServedCertificate!.NotAfter - restarted.Time.GetUtcNow() > TimeSpan.FromDays(1),
                $"{restarted.ServedCertificate} at {restarted.Time.GetUtcNow():u}"
            );
            restarted.Time.Advance(TimeSpan.FromHours(1));
        }
    }

    [Fact]
    public async Task Missing_objects_are_reported_and_the_certificate_is_kept()
    {
        await ReconcileBothAsync();
        _api.Remove(FakeWebhookConfigurationApi.Secret);

        Assert.Contains("Secret gitopskafka-webhook-ca does not exist", await _first.ReconcileAsync());
        Assert.Null(_first.Serving.NotReadyReason);
        _api.Remove(FakeWebhookConfigurationApi.ValidatingConfiguration);
        Assert.Contains("ValidatingWebhookConfiguration gitopskafka does not exist", await _first.ReconcileAsync());
        Assert.Contains("caBundle", _first.Serving.NotReadyReason);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    [Trait("Category", "Soak")]
    public async Task API_servers_trust_every_replica_at_all_times(int seed)
    {
        var simulation = new WebhookReplicaSimulation(seed, count: 3);

        await simulation.RunAsync(rounds: 150);

        Assert.True(
            simulation is { ObservedCas.Count: > 3, Crashes: > 3 },
            $"{simulation.ObservedCas.Count} CAs, {simulation.Crashes} crashes"
        );
    }

    private async Task ReconcileBothAsync()
    {
        Assert.Null(await _first.ReconcileAsync());
        Assert.Null(await _second.ReconcileAsync());
    }

    private void AdvanceTime(TimeSpan duration)
    {
        _first.Time.Advance(duration);
        _second.Time.Advance(duration);
    }

    private async Task RunForAsync(int days)
    {
        for (var hours = 0; hours < days * 24; hours += 12)
        {
            AdvanceTime(TimeSpan.FromHours(12));
            await ReconcileBothAsync();
            Assert.All([_first, _second], replica => Assert.Null(replica.Serving.NotReadyReason));
        }
    }

    private static void AssertChainsTo(X509Certificate2 presented, Certificate ca)
    {
        using var root = X509Certificate2.CreateFromPem(ca.Pem);
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(root);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.VerificationTime = Now.UtcDateTime;
        Assert.True(
            chain.Build(presented),
            string.Join(", ", chain.ChainStatus.Select(status => status.StatusInformation))
        );
    }
}
