using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Webhook.Certificates.SelfManaged;

namespace GitOpsKafka.Tests.Unit.Webhook.Certificates;

/// <summary>Tests each step of a rotation from an old CA to a new one.</summary>
public sealed class WebhookCaPlannerTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly CertificateAuthority OldCa = CertificateAuthority.Create(
        "old",
        TimeSpan.FromDays(365),
        Now
    );

    private static readonly CertificateAuthority NewCa = CertificateAuthority.Create(
        "new",
        TimeSpan.FromDays(365),
        Now
    );

    [Fact]
    public void Missing_ca_is_created() =>
        Assert.IsType<WebhookCaStep.RenewCa>(
            WebhookCaPlanner.Next(State([], null) with { Ca = new SharedWebhookCa("1", [], null, [], null, null) }, Now)
        );

    [Fact]
    public void Ca_is_renewed_when_a_third_of_its_lifetime_remains() =>
        Assert.IsType<WebhookCaStep.RenewCa>(
            WebhookCaPlanner.Next(State([NewCa.Certificate], Leaf(NewCa)), Now.AddDays(250))
        );

    [Fact]
    public void Each_rotation_request_triggers_one_rotation()
    {
        var state = State([NewCa.Certificate, OldCa.Certificate], Leaf(NewCa), ReplicaRecord(NewCa));

        Assert.IsType<WebhookCaStep.RenewCa>(
            WebhookCaPlanner.Next(
                state with
                {
                    Ca = state.Ca with { RotationRequest = "again", HandledRequests = "once" },
                },
                Now
            )
        );
        Assert.IsNotType<WebhookCaStep.RenewCa>(
            WebhookCaPlanner.Next(
                state with
                {
                    Ca = state.Ca with { RotationRequest = "again", HandledRequests = "again" },
                },
                Now
            )
        );
    }

    [Fact]
    public void No_certificate_is_issued_before_API_servers_trust_the_ca()
    {
        var state = State([NewCa.Certificate, OldCa.Certificate], null);

        Assert.IsType<WebhookCaStep.PublishCaBundle>(
            WebhookCaPlanner.Next(state with { Configurations = [WebhookConfiguration([OldCa.Certificate])] }, Now)
        );
    }

    [Fact]
    public void Replica_without_a_certificate_records_its_ca_before_it_serves()
    {
        var first = Assert.IsType<WebhookCaStep.RecordReplica>(
            WebhookCaPlanner.Next(State([NewCa.Certificate, OldCa.Certificate], null, ReplicaRecord(OldCa)), Now)
        );

        Assert.Equal(NewCa.Certificate.KeyId, first.Replica.CaKeyId);
        Assert.Equal(
            new WebhookCaStep.ServeCertificate(first.Replica.ExpiresAt),
            WebhookCaPlanner.Next(State([NewCa.Certificate, OldCa.Certificate], null, first.Replica), Now)
        );
    }

    [Fact]
    public void Serving_replica_switches_to_the_new_ca_after_the_bundle_propagates_and_then_records_it()
    {
        var state = State([NewCa.Certificate, OldCa.Certificate], Leaf(OldCa), ReplicaRecord(OldCa));

        Assert.Null(WebhookCaPlanner.Next(state with { HasTrustPropagated = false }, Now));
        Assert.IsType<WebhookCaStep.ServeCertificate>(WebhookCaPlanner.Next(state, Now));
        var recorded = Assert.IsType<WebhookCaStep.RecordReplica>(
            WebhookCaPlanner.Next(state with { Served = Leaf(NewCa) }, Now)
        );
        Assert.Equal(NewCa.Certificate.KeyId, recorded.Replica.CaKeyId);
    }

    [Fact]
    public void Old_ca_is_removed_once_every_replica_has_switched_or_its_certificate_has_expired()
    {
        var terminated = ReplicaRecord(OldCa) with { Name = "webhook-1" };
        var state = State([NewCa.Certificate, OldCa.Certificate], Leaf(NewCa), ReplicaRecord(NewCa), terminated);

        Assert.Null(WebhookCaPlanner.Next(state, Now));
        Assert.Null(
            WebhookCaPlanner.Next(
                state with
                {
                    Ca = state.Ca with
                    {
                        Replicas = [ReplicaRecord(NewCa), terminated with { ExpiresAt = Now.AddMinutes(-30) }],
                    },
                },
                Now
            )
        );
        Assert.IsType<WebhookCaStep.RemoveOldCas>(
            WebhookCaPlanner.Next(
                state with
                {
                    Ca = state.Ca with
                    {
                        Replicas = [ReplicaRecord(NewCa), terminated with { ExpiresAt = Now.AddMinutes(-61) }],
                    },
                },
                Now
            )
        );
        Assert.Null(WebhookCaPlanner.Next(State([NewCa.Certificate], Leaf(NewCa), ReplicaRecord(NewCa)), Now));
    }

    [Fact]
    public void Certificate_that_lacks_the_host_name_of_the_webhook_is_replaced()
    {
        var state = State([NewCa.Certificate], Leaf(NewCa), ReplicaRecord(NewCa));
        var moved = state.Configurations[0] with
        {
            Webhooks = [new WebhookEntry("validate.gitopskafka.io", "elsewhere.gitopskafka.svc", [NewCa.Certificate])],
        };

        Assert.IsType<WebhookCaStep.ServeCertificate>(
            WebhookCaPlanner.Next(state with { Configurations = [moved] }, Now)
        );
    }

    [Fact]
    public void Ca_state_round_trips_through_the_Secret()
    {
        var written = State(
            [NewCa.Certificate, OldCa.Certificate],
            null,
            ReplicaRecord(NewCa),
            ReplicaRecord(OldCa) with
            {
                Name = "webhook-1",
            }
        ).Ca with
        {
            HandledRequests = "once",
        };

        var read = SharedWebhookCa.FromSecret(written.ToSecret(FakeWebhookConfigurationApi.Secret));

        Assert.Equal<Certificate>(written.Trusted, read.Trusted);
        Assert.Equal<WebhookReplicaRecord>(written.Replicas, read.Replicas);
        Assert.Equal(
            (written.Version, "once", NewCa.Key.Reveal()),
            (read.Version, read.HandledRequests, read.Key!.Reveal())
        );
    }

    private static WebhookCaState State(
        ImmutableArray<Certificate> trusted,
        Certificate? presented,
        params ImmutableArray<WebhookReplicaRecord> replicas
    ) =>
        new(
            new SharedWebhookCa("1", trusted, NewCa.Key, replicas, null, null),
            [WebhookConfiguration(trusted)],
            "webhook-0",
            presented,
            HasTrustPropagated: true
        );

    private static LiveWebhookConfiguration WebhookConfiguration(ImmutableArray<Certificate> trusted) =>
        new(
            FakeWebhookConfigurationApi.ValidatingConfiguration,
            "2",
            [new WebhookEntry("validate.gitopskafka.io", "gitopskafka-webhook.gitopskafka.svc", trusted)]
        );

    private static Certificate Leaf(CertificateAuthority ca) =>
        CertificateIssuer
            .ForNode(
                ca,
                null,
                new NodeNames("webhook", ["gitopskafka-webhook.gitopskafka.svc"]),
                WebhookCertificateTimes.LeafLifetime,
                Now
            )
            .Certificate;

    private static WebhookReplicaRecord ReplicaRecord(CertificateAuthority ca) =>
        new("webhook-0", ca.Certificate.KeyId, Now + WebhookCertificateTimes.LeafLifetime);
}
