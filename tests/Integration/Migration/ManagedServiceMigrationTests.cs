namespace GitOpsKafka.Tests.Integration.Migration;

/// <summary>A broker with TLS, SCRAM and ACLs stands in for the service.</summary>
[Collection(CollectionName)]
[Trait("Category", "Soak")]
public sealed class ManagedServiceMigrationTests(MigrationServers servers, ITestOutputHelper output)
    : MigrationTests(servers, output)
{
    private const string Operator = SecuredKafka.Limited;

    [SkippableFact]
    public Task Service_is_adopted_with_the_listed_permissions_and_its_users_move_to_a_new_cluster() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            using var old = new ClusterOwner(kafka.Broker.BootstrapServers);
            await old.CreateTopicAsync(Topic, Partitions, Retention);
            await kafka.SetScramPasswordAsync("billing", SecuredKafka.PasswordOf("billing"));
            await old.AllowAsync("billing", "topic", Topic, "Read");
            await old.AllowAsync(Operator, "topic", "*", "Describe", "DescribeConfigs");
            await old.AllowAsync(Operator, "cluster", null, "Describe", "DescribeConfigs");

            await ImportAsync(kafka);
            await ObserveAsync(old, "billing");
            await old.AllowAsync(Operator, "topic", "*", "Create", "Alter", "AlterConfigs");
            await old.AllowAsync(Operator, "cluster", null, "Alter", "AlterConfigs");
            await ManageAsync(old);
            await EditAsync("adopted/users/billing.yaml", "- Read", "- Read\n    - Write");
            await CommitAsync("Let billing write");
            await Eventually.TrueAsync(
                async () => (await old.ListAclsAsync("billing")).Contains($"Write {Topic}"),
                "the new ACL"
            );

            await DescribeNewClusterAsync();
            File.Delete(PathOf($"kafka/users/{Operator}.yaml"));
            await ProvidePasswordAsync();
            await CreateNewClusterAsync(old);
            await WaitForReadyAsync("KafkaUser", "billing");
            await AssertLoginAsync(NewCluster, "billing");
            await AssertLoginAsync(kafka, "billing");
        });

    private async Task ImportAsync(SecuredKafka kafka)
    {
        Guide.OldAddress = kafka.Address(SecuredListener.ScramSha512);
        File.Copy(kafka.WriteJavaProperties(SecuredListener.ScramSha512, Operator), Guide.ClientProperties);
        var report = await Guide.RunAsync("From a managed service");
        foreach (
            var command in report.Split('\n').Where(line => line.Contains("create secret", StringComparison.Ordinal))
        )
            await Guide.RunScriptAsync($"{{ {command}; }} <<< {SecuredKafka.PasswordOf(Operator)}");
    }

    private async Task ProvidePasswordAsync()
    {
        await Guide.RunScriptAsync(
            "kubectl -n streaming create secret generic billing-password "
                + $"--from-literal=password={SecuredKafka.PasswordOf("billing")}"
        );
        await EditAsync(
            "kafka/users/billing.yaml",
            "principal: User:billing",
            "userName: billing\n  authentication: "
                + "{type: scram-sha-512, password: {secretKeyRef: {name: billing-password, key: password}}}"
        );
    }
}
