using GitOpsKafka.Cli.Install;

namespace GitOpsKafka.Tests.Unit.Cli.Install;

public sealed class ForeignInstallTests : InstallTestBase
{
    private const string OtherOwner = """{"metadata": {"ownerReferences": [{"kind": "Other"}]}}""";

    [Fact]
    public async Task Foreign_object_with_any_name_of_the_installation_prevents_all_writes()
    {
        var empty = Cluster.Objects.Keys.ToList();
        await SucceedAsync("install");
        var keys = Cluster.Objects.Keys.Except(empty).ToList();
        keys.ForEach(key => Cluster.Objects.Remove(key));

        foreach (var key in keys.Where(key => InstallTypes.Owned.Contains(key.Type)))
        {
            Cluster.Put(key, key.Type == ResourceType.ServiceAccounts ? OtherOwner : "{}");
            await AssertRejectedAsync("install", key.Name);
            Cluster.Objects.Remove(key);
        }
    }

    [Fact]
    public async Task ServiceAccount_that_was_created_in_advance_is_used_unchanged()
    {
        var account = KeyOf(ResourceType.ServiceAccounts, "gitopskafka-worker");
        Cluster.Put(account, """{"metadata": {"labels": {"app.kubernetes.io/managed-by": "eksctl"}}}""");

        await SucceedAsync("install");

        Assert.Equal("eksctl", Cluster.Objects[account].Label(InstallLabels.ManagedBy));
    }

    [Theory]
    [InlineData("Bus__Kafka__sasl.password", 0)]
    [InlineData("unrelated", 2)]
    public async Task Secret_is_replaced_only_if_it_holds_the_same_credential(string entry, int code)
    {
        Cluster.Put(KeyOf(ResourceType.Secrets, "gitopskafka-bus"), $$"""{"data": {"{{entry}}": "b2xk"} }""");
        Harness.Write("client.properties", "bootstrap.servers=kafka:9093\nsasl.password=new");

        Assert.Equal(code, (await RunAsync("install --kafka-config client.properties")).Code);
    }

    [Fact]
    public async Task ConfigMap_that_run_has_left_is_adopted()
    {
        Cluster.Put(
            KeyOf(ResourceType.ConfigMaps, "gitopskafka-repository"),
            """{"metadata": {"labels": {"gitopskafka.io/cluster": "repository.gitopskafka"}}}"""
        );

        await SucceedAsync("install");
    }

    [Fact]
    public async Task Copy_with_another_owner_is_not_pruned()
    {
        await SucceedAsync("install");
        var copy = KeyOf(ResourceType.Secrets, "copy");
        Cluster.Put(copy, Cluster.Objects[KeyOf(ResourceType.Secrets, "gitopskafka-webhook-ca")].Json.GetRawText());
        Cluster.Edit(copy, json => json["metadata"]!["ownerReferences"] = JsonNode.Parse("""[{"kind": "Copier"}]"""));

        await SucceedAsync("install");

        Assert.Contains(copy, Cluster.Objects.Keys);
    }

    [Fact]
    public async Task Bootstrap_does_not_give_a_foreign_source_another_repository()
    {
        await SucceedAsync("install");
        Cluster.Put(Source, """{"spec": {"url": "https://git.example.com/other.git"}}""");

        await AssertRejectedAsync($"bootstrap --repo {Repository}", $"{Source} already exists");
    }
}
