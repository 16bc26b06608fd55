using GitOpsKafka.Cli.Install;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Tests.Support.Rules;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class AdmissionReviewerTests
{
    private static readonly RelatedResourceSet WithProd = new([Samples.Prod, Samples.Orders], isComplete: true);

    [Fact]
    public void Valid_topic_and_cluster_are_allowed()
    {
        var topic = Reviews.Submit(Reviews.Create(Reviews.Orders));

        Assert.Equal(
            $$$$"""{"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1","response":{"uid":"{{{{Reviews.Uid}}}}","allowed":true,"auditAnnotations":{"ruleset-version":"{{{{ProductVersion.Number}}}}"}}}""",
            topic.Text()
        );
        Assert.True(Reviews.Submit(Reviews.Create(Reviews.Prod, "KafkaCluster")).IsAllowed());
        Assert.True(Reviews.Submit(Reviews.KubectlApply).IsAllowed());
    }

    [Fact]
    public void Denial_has_the_format_of_an_API_server_validation_error()
    {
        var response = Reviews.Submit(Reviews.Create(Reviews.Orders.Replace("\"partitions\":12", "\"partitions\":0")));

        Assert.Equal(200, response.StatusCode);
        Assert.Equal(
            $$$$"""
            {"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1","response":{"uid":"{{{{Reviews.Uid}}}}","allowed":false,"status":{"status":"Failure","message":"KafkaTopic.gitopskafka.io \"orders\" is invalid: spec.partitions: Invalid value: 0: must be at least 1 [KT-07]","reason":"Invalid","details":{"name":"orders","group":"gitopskafka.io","kind":"KafkaTopic","causes":[{"reason":"FieldValueInvalid","message":"Invalid value: 0: must be at least 1 [KT-07]","field":"spec.partitions"}]},"code":422},"auditAnnotations":{"rules-failed":"KT-07","ruleset-version":"{{{{ProductVersion.Number}}}}"}}}
            """,
            response.Text()
        );
    }

    [Fact]
    public void All_violations_are_reported_together()
    {
        var response = Reviews.Submit(
            Reviews.Create(
                Reviews.Orders.Replace("\"partitions\":12", "\"partitions\":0").Replace("\"604800000\"", "\"7d\"")
            )
        );

        Assert.Equal(
            "KafkaTopic.gitopskafka.io \"orders\" is invalid: [spec.config[retention.ms]: Invalid value: "
                + "\"7d\": must be a number of milliseconds [KT-17], "
                + "spec.partitions: Invalid value: 0: must be at least 1 [KT-07]]",
            response.Message()
        );
    }

    [Fact]
    public void Rule_warning_does_not_hide_a_schema_violation()
    {
        var response = Reviews.Submit(Reviews.Create(Reviews.Orders.Replace(":12", ":20000")));

        Assert.Equal(
            "KafkaTopic.gitopskafka.io \"orders\" is invalid: spec.partitions: Invalid value: 20000: "
                + "must be at most 10000 [SCHEMA-05]",
            response.Message()
        );
    }

    [Fact]
    public void Response_stays_small_and_counts_the_violations_beyond_fifty()
    {
        Assert.InRange(Reviews.Submit(Reviews.Create(WithUnknownSettings(20))).Body.Length, 1000, 8192);

        var response = Reviews.Submit(Reviews.Create(WithUnknownSettings(1000)));

        Assert.EndsWith(", and 950 more]", response.Message());
        Assert.Equal(
            50,
            response.ResponseJson().GetProperty("status").GetProperty("details").GetProperty("causes").GetArrayLength()
        );
    }

    [Fact]
    public void Warnings_stay_within_the_header_size_limits()
    {
        var settings = string.Join(',', Enumerable.Range(0, 200).Select(number => $"\"plugin.{number}\":1"));
        var response = Reviews.Submit(
            Reviews.Create(
                Reviews.Prod.Replace("\"min.insync.replicas\":2", $"\"min.insync.replicas\":2,{settings}"),
                "KafkaCluster"
            )
        );

        Assert.True(response.IsAllowed());
        Assert.InRange(response.Warnings().Sum(warning => warning.Length), 3000, 4096);
        Assert.All(response.Warnings(), warning => Assert.InRange(warning.Length, 1, 256));
        Assert.Matches(@"^\+\d+ more; run gitopskafka validate to see all$", response.Warnings()[^1]);
    }

    [Fact]
    public void Update_is_validated_against_the_old_object()
    {
        Assert.True(Reviews.Submit(Reviews.Update(Reviews.Orders, Reviews.Orders.Replace(":12", ":24"))).IsAllowed());
        Assert.Equal(
            "KafkaTopic.gitopskafka.io \"orders\" is invalid: spec.partitions: Invalid value: 6: "
                + "cannot decrease from 12 [KT-08]",
            Reviews.Submit(Reviews.Update(Reviews.Orders, Reviews.Orders.Replace(":12", ":6"))).Message()
        );
    }

    /// <summary>
    /// A user increased the size of a Git-managed volume with kubectl, and no worker has applied that change.
    /// </summary>
    [Theory]
    [InlineData("gitopskafka", "as-before", true)]
    [InlineData("gitopskafka", "another-commit", false)]
    [InlineData("kubectl-edit", "as-before", false)]
    public void Worker_can_always_revert_a_manual_change(string manager, string hash, bool isAllowed) =>
        Assert.Equal(
            isAllowed,
            SubmitUpdate(manager, WithDesiredHash("as-before").Replace("100Gi", "200Gi"), WithDesiredHash(hash))
                .IsAllowed()
        );

    /// <summary>GEN-101 also applies to a revert by the worker.</summary>
    [Fact]
    public void Field_manager_of_the_worker_does_not_bypass_the_hostPath_rule()
    {
        var live = WithDesiredHash("as-before");
        var withHostPath = live.Replace(
            "\"brokers\":{",
            "\"brokers\":{\"template\":{\"extraVolumes\":[{\"name\":\"host\",\"hostPath\":{\"path\":\"/\"}}]},"
        );

        Assert.Contains(
            "[GEN-101]",
            SubmitUpdate("gitopskafka", live, withHostPath).Message(),
            StringComparison.Ordinal
        );
        // A volume that predates the rule is allowed to stay, and the worker can still revert manual changes to other
        // fields.
        Assert.True(SubmitUpdate("gitopskafka", withHostPath.Replace("100Gi", "200Gi"), withHostPath).IsAllowed());
    }

    [Fact]
    public void Delete_is_validated_against_the_deleted_object()
    {
        Assert.True(Reviews.Submit(Reviews.Delete(Reviews.Orders)).IsAllowed());
        Assert.Equal(
            "KafkaTopic.gitopskafka.io \"orders\" is invalid: spec.deletionProtection: Forbidden: "
                + "topic \"orders\" is protected; set deletionProtection: false first [KT-24]",
            Reviews.Submit(Reviews.Delete(Reviews.Orders.Replace("false", "true"))).Message()
        );
    }

    /// <summary>
    /// The API server also allows this (validation ratcheting), because the object's labels and finalizers
    /// must remain editable.
    /// </summary>
    [Fact]
    public void Object_from_an_older_schema_can_be_updated_unless_it_adds_a_violation()
    {
        var live = Reviews.Orders.Replace("{\"retention.ms\":\"604800000\"}", "[]");

        Assert.True(
            Reviews
                .Submit(
                    Reviews.Update(
                        live,
                        live.Replace("\"name\":\"orders\"", "\"name\":\"orders\",\"labels\":{\"team\":\"payments\"}")
                    )
                )
                .IsAllowed()
        );
        Assert.False(Reviews.Submit(Reviews.Update(live, live.Replace(":12", ":\"many\""))).IsAllowed());
        Assert.False(Reviews.Submit(Reviews.Create(live)).IsAllowed());
    }

    /// <summary>The request has no object name, as happens when a namespace is deleted.</summary>
    [Fact]
    public void Collection_delete_is_reported_with_the_name_of_each_object()
    {
        var response = Reviews.Submit(
            Reviews
                .Delete(Reviews.Orders.Replace("false", "true"))
                .Replace(
                    "\"name\":\"orders\",\"namespace\":\"streaming\",\"operation\"",
                    "\"namespace\":\"streaming\",\"operation\""
                )
        );

        Assert.StartsWith("KafkaTopic.gitopskafka.io \"orders\" is invalid: ", response.Message());
        Assert.Equal("KafkaTopic/streaming/orders", response.Summary!.Event?.Resource.ToString());
    }

    /// <summary>
    /// Users do not see the denials that Kubernetes controllers receive, and a denial would leave the namespace
    /// terminating forever.
    /// </summary>
    [Theory]
    [InlineData("ada", false, false)]
    [InlineData("system:serviceaccount:kube-system:generic-garbage-collector", true, false)]
    [InlineData("system:serviceaccount:kube-system:namespace-controller", true, true)]
    [InlineData("system:kube-controller-manager", true, true)]
    public void Delete_by_a_Kubernetes_controller_is_not_blocked_by_references_to_the_object(
        string user,
        bool deletesReferenced,
        bool deletesProtected
    )
    {
        var review = Reviews.Delete(Reviews.Prod, "KafkaCluster").Replace("\"ada\"", $"\"{user}\"");

        Assert.True(Reviews.Submit(review, new RelatedResourceSet([Samples.Prod], isComplete: true)).IsAllowed());
        Assert.Equal(deletesReferenced, Reviews.Submit(review, WithProd).IsAllowed());
        Assert.Equal(
            deletesProtected,
            Reviews
                .Submit(
                    review.Replace("\"version\":\"4.2.1\"", "\"version\":\"4.2.1\",\"deletionProtection\":true"),
                    WithProd
                )
                .IsAllowed()
        );
    }

    [Theory]
    [InlineData("Foreground")]
    [InlineData("Background")]
    public void Cluster_is_deleted_with_any_propagation_policy(string policy)
    {
        var review = Reviews
            .Delete(Reviews.Prod, "KafkaCluster")
            .Replace(
                "\"dryRun\":false",
                $"\"dryRun\":false,\"options\":{{\"kind\":\"DeleteOptions\",\"propagationPolicy\":\"{policy}\"}}"
            );

        var response = Reviews.Submit(review);

        Assert.True(response.IsAllowed());
        Assert.DoesNotContain(response.Warnings(), warning => warning.Contains("cascade", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("\"partitions\"", "\"topicName\":\"payments\",\"partitions\"", "KT-05")]
    [InlineData("\"prod\"", "\"other\"", "GEN-02")]
    public void Terminating_object_cannot_get_another_target(string before, string after, string rule)
    {
        var terminating = Reviews.Orders.Replace(
            "\"name\":\"orders\"",
            "\"name\":\"orders\",\"deletionTimestamp\":\"2026-01-01T00:00:00Z\""
        );

        var response = Reviews.Submit(Reviews.Update(terminating, terminating.Replace(before, after)));

        Assert.False(response.IsAllowed());
        Assert.Contains(rule, response.Message(), StringComparison.Ordinal);
    }

    [Fact]
    public void Terminating_object_with_the_same_target_can_always_be_updated()
    {
        var terminating = Reviews.Orders.Replace(
            "\"name\":\"orders\"",
            "\"name\":\"orders\",\"deletionTimestamp\":\"2026-01-01T00:00:00Z\""
        );

        Assert.True(Reviews.Submit(Reviews.Update(terminating, Reviews.Orders.Replace(":12", ":0"))).IsAllowed());
        Assert.True(
            Reviews
                .Submit(Reviews.Update(terminating.Replace("{\"retention.ms\":\"604800000\"}", "[]"), Reviews.Orders))
                .IsAllowed()
        );
        Assert.False(Reviews.Submit(Reviews.Update(Reviews.Orders, terminating.Replace(":12", ":0"))).IsAllowed());
    }

    [Fact]
    public void Scale_is_validated_with_the_rules_of_the_replicas_field()
    {
        var response = Reviews.Submit(Reviews.Scale(2), WithProd);

        Assert.Equal(
            "Scale.autoscaling \"prod\" is invalid: [spec.config[default.replication.factor]: Invalid value: "
                + "3: must be at most 2, the number of brokers [GEN-12/KC-011], "
                + "spec.replicas: Invalid value: 2: KafkaTopic \"orders\" has replicationFactor 3 [GEN-12/KC-010]]",
            response.Message()
        );
        Assert.True(Reviews.Submit(Reviews.Scale(5), WithProd).IsAllowed());
    }

    [Fact]
    public void Scale_of_a_RestProxy_is_validated_like_that_of_a_cluster()
    {
        var review = Reviews.Scale(2).Replace("kafkaclusters", "restproxies").Replace("\"prod\"", "\"partners\"");

        var response = Reviews.Submit(review, new RelatedResourceSet([RegistrySamples.Partners], isComplete: false));

        Assert.Equal(
            [
                "consumer requests can reach the wrong one of 2 replicas; "
                    + "set spec.sessionAffinity to true [GEN-12/RP-06]",
            ],
            response.Warnings()
        );
        Assert.Equal("RestProxy/streaming/partners", response.Summary!.Event!.Resource.ToString());
    }

    [Fact]
    public void Scale_of_an_unknown_cluster_is_allowed_with_a_warning()
    {
        var response = Reviews.Submit(Reviews.Scale(2));

        Assert.True(response.IsAllowed());
        Assert.Equal(
            [
                "KafkaCluster streaming/prod is not in the webhook's cache yet, so the replica count was not "
                    + "validated [GEN-12]",
            ],
            response.Warnings()
        );
    }

    [Fact]
    public void Scale_event_refers_to_the_cluster_and_is_omitted_for_dry_runs_and_oversized_user_names()
    {
        Assert.Equal(
            "KafkaCluster/streaming/prod",
            Reviews.Submit(Reviews.Scale(5), WithProd).Summary!.Event!.Resource.ToString()
        );
        Assert.Null(
            Reviews.Submit(Reviews.Scale(5).Replace("\"dryRun\":false", "\"dryRun\":true"), WithProd).Summary!.Event
        );
        Assert.Null(
            Reviews
                .Submit(Reviews.Create(Reviews.Orders).Replace("\"ada\"", $"\"{new string('a', 2000)}\""))
                .Summary!.Event
        );
    }

    [Fact]
    public void Connect_operations_status_updates_and_unknown_kinds_are_allowed()
    {
        Assert.True(Reviews.Submit(Reviews.Review("CONNECT", "KafkaTopic", "null", "null")).IsAllowed());
        Assert.True(
            Reviews
                .Submit(
                    Reviews
                        .Create(Reviews.Orders.Replace(":12", ":0"))
                        .Replace(
                            "\"name\":\"orders\",\"namespace\":\"streaming\",\"operation\"",
                            "\"subResource\":\"status\",\"operation\""
                        )
                )
                .IsAllowed()
        );
        Assert.Contains("has no rules for Gadget", Reviews.Submit(Reviews.Create("{}", "Gadget")).Warnings().Single());
    }

    [Theory]
    [InlineData(
        "\"config\":{\"retention.ms\":[1]}",
        "spec.config[retention.ms]: Invalid value: \"array\": must be a string, number or boolean; "
            + "write a list as one comma-separated string, such as \"compact,delete\" [KT-27]"
    )]
    [InlineData(
        "\"config\":{\"retention.ms\":{}}",
        "spec.config[retention.ms]: Invalid value: \"object\": must be a string, number or boolean [KT-27]"
    )]
    [InlineData(
        "\"config\":null",
        "spec.config: Invalid value: null: must be an object; set a value or remove the field [SCHEMA-02]"
    )]
    [InlineData("\"config\":\"none\"", "spec.config: Invalid value: \"none\": must be an object [SCHEMA-02]")]
    public void Value_of_the_wrong_type_is_rejected(string config, string expectedMessage)
    {
        var response = Reviews.Submit(
            Reviews.Create(Reviews.Orders.Replace("\"config\":{\"retention.ms\":\"604800000\"}", config))
        );

        Assert.Equal($"KafkaTopic.gitopskafka.io \"orders\" is invalid: {expectedMessage}", response.Message());
    }

    [Theory]
    [InlineData(
        "{\"kind\":\"AdmissionReview\",\"apiVersion\":\"admission.k8s.io/v1beta1\",\"request\":{}}",
        "unsupported apiVersion \"admission.k8s.io/v1beta1\" and kind \"AdmissionReview\": "
            + "expected \"admission.k8s.io/v1\" and \"AdmissionReview\""
    )]
    [InlineData(
        "{}",
        "unsupported apiVersion (missing) and kind (missing): expected \"admission.k8s.io/v1\" and \"AdmissionReview\""
    )]
    [InlineData("[]", "malformed AdmissionReview: expected a JSON object")]
    [InlineData("", "malformed AdmissionReview: invalid JSON at line 1, byte 1")]
    [InlineData(
        "{\"kind\":\"AdmissionReview\",\"apiVersion\":\"admission.k8s.io/v1\"}",
        "malformed AdmissionReview: request is missing"
    )]
    [InlineData(
        "{\"kind\":\"AdmissionReview\",\"apiVersion\":\"admission.k8s.io/v1\",\"request\":{\"uid\":\"\"}}",
        "malformed AdmissionReview: request.uid is missing or too long"
    )]
    public void Malformed_review_returns_a_single_line_error(string review, string expectedError)
    {
        var response = Reviews.Submit(review);

        Assert.Equal(400, response.StatusCode);
        Assert.Equal(expectedError, response.Text());
    }

    [Fact]
    public void Review_truncated_at_any_position_returns_400()
    {
        var review = Encoding.UTF8.GetBytes(Reviews.Update(Reviews.Orders, Reviews.Orders).TrimEnd());

        for (var length = 0; length < review.Length; length++)
            Assert.Equal(400, Reviews.Submit(review[..length]).StatusCode);
    }

    [Fact]
    public void Oversized_review_is_denied_with_its_uid()
    {
        var review = Reviews.Create(Reviews.Orders.Replace("604800000", new string('7', 7 << 20)));

        var response = Reviews.Submit(review);

        Assert.Equal(200, response.StatusCode);
        Assert.False(response.IsAllowed());
        Assert.Equal(Reviews.Uid, response.ResponseJson().GetProperty("uid").GetString());
        Assert.Equal(413, response.ResponseJson().GetProperty("status").GetProperty("code").GetInt32());
        Assert.Equal(413, Reviews.Submit(new byte[(7 << 20) + 1]).StatusCode);
    }

    private static string WithUnknownSettings(int count) =>
        Reviews.Orders.Replace(
            "\"604800000\"",
            "\"604800000\","
                + string.Join(',', Enumerable.Range(0, count).Select(number => $"\"unknown.{number:d4}\":1"))
        );

    /// <summary>
    /// Returns the <c>prod</c> cluster with the desired-hash annotation that the worker sets when it applies a
    /// resource.
    /// </summary>
    private static string WithDesiredHash(string hash) =>
        Reviews.Prod.Replace(
            "\"name\":\"prod\"",
            $"\"name\":\"prod\",\"annotations\":{{\"gitopskafka.io/desired-hash\":\"{hash}\"}}"
        );

    private static ReviewResponse SubmitUpdate(string manager, string old, string cluster) =>
        Reviews.Submit(
            Reviews
                .Update(old, cluster, "KafkaCluster")
                .Replace("\"ada\"", "\"system:serviceaccount:gitopskafka:gitopskafka-worker\"")
                .Replace("\"dryRun\":false", $"\"dryRun\":false,\"options\":{{\"fieldManager\":\"{manager}\"}}")
        );
}
