using static GitOpsKafka.Tests.Unit.Core.Planning.Diffing.Objects;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Diffing;

public sealed class ObjectDiffTests
{
    [Fact]
    public void Diff_finds_a_widened_peer_in_a_NetworkPolicy()
    {
        const string desired =
            """{"policyTypes":["Ingress"],"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"orders"}}}],"ports":[{"protocol":"TCP","port":9091}]}]}""";
        const string widened =
            """{"policyTypes":["Ingress"],"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"orders"}},"namespaceSelector":{}}],"ports":[{"protocol":"TCP","port":9091}]}]}""";

        Assert.Empty(
            Objects.Diff(
                Objects.Of(ResourceType.NetworkPolicies, desired, ""),
                Objects.Of(ResourceType.NetworkPolicies, desired, "")
            )
        );
        Assert.Equal(
            "spec.ingress",
            Assert
                .Single(
                    Objects.Diff(
                        Objects.Of(ResourceType.NetworkPolicies, desired, ""),
                        Objects.Of(ResourceType.NetworkPolicies, widened, "")
                    )
                )
                .Path
        );
    }

    [Fact]
    public void Diff_finds_a_widened_peer_in_a_KafkaCluster()
    {
        const string desired =
            """{"listeners":[{"name":"plain","port":9092,"networkPolicyPeers":[{"podSelector":{"matchLabels":{"app":"orders"}}}]}]}""";
        const string widened =
            """{"listeners":[{"name":"plain","port":9092,"networkPolicyPeers":[{"podSelector":{"matchLabels":{"app":"orders"}},"namespaceSelector":{}}]}]}""";

        Assert.Empty(Diff(ClusterOf(desired), ClusterOf(desired)));
        Assert.Equal(
            "spec.listeners[name=plain].networkPolicyPeers",
            Assert.Single(Diff(ClusterOf(desired), ClusterOf(widened))).Path
        );
    }

    [Fact]
    public void Diff_of_a_missing_object_lists_every_desired_leaf() =>
        Assert.Equal(
            [
                "spec.clusterRef.name: absent → \"orders\"",
                "spec.config[retention.ms]: absent → 1000",
                "spec.partitions: absent → 3",
            ],
            Lines(
                Diff(
                    Topic("""{"partitions": 3, "clusterRef": {"name": "orders"}, "config": {"retention.ms": 1000}}"""),
                    null
                )
            )
        );

    [Theory]
    [InlineData("""{"partitions": 3}""", """{"partitions": 6}""", "spec.partitions: 6 → 3")]
    [InlineData("""{"partitions": 3}""", """{"partitions": null}""", "spec.partitions: absent → 3")]
    [InlineData("""{"partitions": 3}""", """{"partitions": "3"}""", "spec.partitions: \"3\" → 3")]
    [InlineData(
        """{"config": {"a.b": 1, "c": "2"}}""",
        """{"config": {"a.b": "1", "c": 3}}""",
        "spec.config[c]: 3 → \"2\""
    )]
    [InlineData(
        """{"clusterRef": {"name": "orders"}}""",
        """{"clusterRef": "orders"}""",
        "spec.clusterRef: \"orders\" → {\"name\": \"orders\"}"
    )]
    public void Diff_names_the_leaf_that_differs(string desired, string live, string expected) =>
        Assert.Equal([expected], Lines(Diff(Topic(desired), Topic(live))));

    [Theory]
    [InlineData("""{"partitions": 3}""", """{"partitions": 3, "replicationFactor": 3}""")]
    [InlineData("""{"partitions": 3}""", """{"partitions": 3.0}""")]
    [InlineData("""{"partitions": null}""", """{"partitions": 3}""")]
    [InlineData("""{"config": {}}""", "{}")]
    [InlineData("""{"config": {"a": null}, "list": []}""", "{}")]
    [InlineData(
        """{"config": {"retention.ms": 1000, "preallocate": true}}""",
        """{"config": {"retention.ms": "1000", "preallocate": "true"}}"""
    )]
    public void Diff_is_empty_for_equivalent_values(string desired, string live) =>
        Assert.Empty(Diff(Topic(desired), Topic(live)));

    [Fact]
    public void Quantity_fields_are_compared_by_value()
    {
        var desired = ClusterOf(
            """{"brokers": {"resources": {"requests": {"cpu": 1, "memory": "1024Mi"}}, "jvm": {"heap": "1Gi"}, "storage": {"volumes": [{"id": 0, "size": "2048Gi"}]}}}"""
        );
        var live = ClusterOf(
            """{"brokers": {"resources": {"requests": {"cpu": "1000m", "memory": "1Gi"}}, "jvm": {"heap": "1024Mi"}, "storage": {"volumes": [{"id": 0, "size": "2Ti"}]}}}"""
        );

        Assert.Empty(Diff(desired, live));
    }

    /// <summary>The API server stores 1 as <c>"1"</c> and 1024Ki as 1Mi.</summary>
    [Theory]
    [InlineData("1", "1")]
    [InlineData("\"1024Ki\"", "1Mi")]
    public void Divisor_of_an_environment_variable_is_compared_as_a_quantity(string written, string live) =>
        Assert.Empty(Diff(WithDivisor(written), WithDivisor($"\"{live}\"")));

    [Fact]
    public void Quantities_in_annotations_are_compared_as_text() =>
        Assert.Equal(
            ["spec.template.metadata.annotations[size]: \"1Gi\" → \"1024Mi\""],
            Lines(
                Diff(
                    StatefulSet("""{"template": {"metadata": {"annotations": {"size": "1024Mi"}}}}"""),
                    StatefulSet("""{"template": {"metadata": {"annotations": {"size": "1Gi"}}}}""")
                )
            )
        );

    [Fact]
    public void Entries_of_keyed_lists_are_matched_by_key_in_any_order()
    {
        var desired = StatefulSet(
            """{"template": {"spec": {"containers": [{"name": "kafka", "image": "kafka:2", "ports": [{"containerPort": 9092}], "env": [{"name": "B", "value": "2"}, {"name": "A", "value": "1"}]}]}}}"""
        );
        var live = StatefulSet(
            """
            {"template": {"spec": {"containers": [{"name": "sidecar", "image": "proxy:1"}, {"name": "kafka", "image": "kafka:1",
             "ports": [{"containerPort": 9092, "protocol": "TCP"}], "env": [{"name": "A", "value": "1"}, {"name": "B", "value": "3"}]}]}}}
            """
        );

        Assert.Equal(
            [
                "spec.template.spec.containers[name=kafka].env[name=B].value: \"3\" → \"2\"",
                "spec.template.spec.containers[name=kafka].image: \"kafka:1\" → \"kafka:2\"",
            ],
            Lines(Diff(desired, live))
        );
    }

    [Fact]
    public void Missing_entry_of_a_keyed_list_is_one_difference() =>
        Assert.Equal(
            ["spec.ports[port=9093,protocol=TCP]: absent → {\"port\": 9093}"],
            Lines(
                Diff(
                    Service("""{"ports": [{"port": 9092}, {"port": 9093}]}"""),
                    Service("""{"ports": [{"port": 9092, "protocol": "TCP", "targetPort": 9092}]}""")
                )
            )
        );

    [Fact]
    public void Ports_with_different_protocols_are_different_entries() =>
        Assert.Single(
            Diff(
                Service("""{"ports": [{"port": 9092, "protocol": "UDP"}]}"""),
                Service("""{"ports": [{"port": 9092, "protocol": "TCP"}]}""")
            )
        );

    [Fact]
    public void Lists_without_keys_are_atomic() =>
        Assert.Equal(
            ["spec.template.spec.tolerations: [{\"key\": \"a\"}] → [{\"key\": \"a\"}, {\"key\": \"b\"}]"],
            Lines(
                Diff(
                    StatefulSet("""{"template": {"spec": {"tolerations": [{"key": "a"}, {"key": "b"}]}}}"""),
                    StatefulSet("""{"template": {"spec": {"tolerations": [{"key": "a"}]}}}""")
                )
            )
        );

    [Fact]
    public void Defaults_inside_an_atomic_list_are_not_differences() =>
        Assert.Empty(
            Diff(
                StatefulSet("""{"x": {"sources": [{"serviceAccountToken": {"path": "token"}}]}}"""),
                StatefulSet(
                    """{"x": {"sources": [{"serviceAccountToken": {"path": "token", "expirationSeconds": 3600}}]}}"""
                )
            )
        );

    [Fact]
    public void Volume_claim_templates_are_matched_by_name_and_ignore_server_defaults()
    {
        var desired = StatefulSet(
            """{"volumeClaimTemplates": [{"metadata": {"name": "data-0"}, "spec": {"resources": {"requests": {"storage": "1024Gi"}}}}]}"""
        );
        var live = StatefulSet(
            """
            {"volumeClaimTemplates": [{"kind": "PersistentVolumeClaim", "metadata": {"name": "data-0", "creationTimestamp": null},
             "spec": {"resources": {"requests": {"storage": "1Ti"}}, "volumeMode": "Filesystem"}, "status": {"phase": "Pending"}}]}
            """
        );
        var withExtraTemplate = StatefulSet(
            """{"volumeClaimTemplates": [{"metadata": {"name": "data-0"}, "spec": {"resources": {"requests": {"storage": "1Ti"}}}}, {"metadata": {"name": "data-1"}}]}"""
        );

        Assert.Empty(Diff(desired, live));
        Assert.Equal("spec.volumeClaimTemplates[name=data-1]", Assert.Single(Diff(desired, withExtraTemplate)).Path);
    }

    [Fact]
    public void Zero_values_that_the_API_server_omits_are_not_differences()
    {
        var desired = StatefulSet(
            """{"minReadySeconds": 0, "template": {"spec": {"hostNetwork": false, "containers": [{"name": "kafka", "env": [{"name": "A", "value": ""}]}]}}}"""
        );
        var live = StatefulSet(
            """{"template": {"spec": {"containers": [{"name": "kafka", "env": [{"name": "A"}]}]}}}"""
        );

        Assert.Empty(Diff(desired, live));
    }

    [Fact]
    public void False_value_that_the_API_server_stores_is_a_difference() =>
        Assert.Single(
            Diff(
                StatefulSet("""{"template": {"spec": {"automountServiceAccountToken": false}}}"""),
                StatefulSet("""{"template": {"spec": {}}}""")
            )
        );

    [Fact]
    public void Provenance_and_identity_are_not_compared()
    {
        var desired = Topic(
            "{}",
            "\"annotations\": {\"gitopskafka.io/commit\": \"a\", \"gitopskafka.io/sequence\": "
                + "\"1\", \"team\": \"shop\"}, \"resourceVersion\": \"1\""
        );
        var live = KubeObject.Of(
            desired.Key.Type,
            JsonElement.Parse(
                """{"metadata": {"name": "orders", "annotations": {"gitopskafka.io/commit": "b"}, "resourceVersion": "2"}}"""
            )
        );

        Assert.Equal(["metadata.annotations[team]: absent → \"shop\""], Lines(Diff(desired, live)));
    }

    [Fact]
    public void Escaped_field_names_are_matched() =>
        Assert.Empty(
            Diff(Topic("""{"config": {"a\"b": 1, "\u00e9": 2}}"""), Topic("""{"config": {"é": 2, "a\u0022b": 1}}"""))
        );

    [Fact]
    public void Diff_of_an_unchanged_topic_allocates_nothing()
    {
        var topic = Topic(
            """{"partitions": 3, "clusterRef": {"name": "orders"}, "config": {"retention.ms": "1000"}}""",
            ManagedFields(
                ManagedFieldsEntry(
                    "gitopskafka",
                    "Apply",
                    """{"f:metadata": {"f:annotations": {"f:gitopskafka.io/commit": {}}}, "f:spec": {"f:partitions": {}, "f:clusterRef": {"f:name": {}}, "f:config": {"f:retention.ms": {}}}}"""
                )
            )
        );
        _ = Diff(topic, topic);

        // A background collection can raise the count of a thread that allocates nothing.
        Assert.Equal(0, Enumerable.Range(0, 3).Min(_ => CountAllocatedBytes()));

        long CountAllocatedBytes()
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            for (var i = 0; i < 100; i++)
                _ = Diff(topic, topic);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    private static KubeObject WithDivisor(string divisor) =>
        StatefulSet(
            $$"""
            {"template": {"spec": {"containers": [{"name": "kafka", "env": [{"name": "LIMIT", "valueFrom": {"resourceFieldRef": {"resource": "limits.memory", "divisor": {{divisor}} } } }]}]} } }
            """
        );
}
