using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Tests.Simulation.Groups;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;
using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;

namespace GitOpsKafka.Tests.Simulation.Approvals;

/// <summary>Tests a KafkaUser for a principal that someone else has created in Kafka.</summary>
public sealed class TakeoverApprovalTests
{
    private const string File = "kafka/users/export.yaml";
    private const string Legacy = "legacy-password";
    private const string Generated = "authentication: {type: scram-sha-512}";
    private const string Graceful = "authentication: {type: scram-sha-512, rotation: {gracePeriod: 1h}}";
    private const string ReadsLedger = "acls: [{resource: {type: topic, name: ledger}, operations: [Read]}]";

    private const string Provided =
        "authentication: {type: scram-sha-512, password: {secretKeyRef: {name: provided, key: password}}}";

    private static readonly ResourceKey Export = ResourceKey.Of("KafkaUser", "streaming", "export");

    private static readonly AclBinding ReadLedger = new(
        new AclResource { Type = AclResourceType.Topic, Name = "ledger" },
        AclOperation.Read,
        AclPermission.Allow,
        "*"
    );

    [Theory]
    [InlineData("export", $"{Generated}, {ReadsLedger}", "export, which loses its password;")]
    [SoakData("export", $"{Provided}, {ReadsLedger}", "export, which loses its password;")]
    [SoakData("export", "authentication: {type: mtls}", "export, which loses its password and 1 ACL (allow Read on")]
    [InlineData("export", "quotas: {requestPercentage: 5}", "export, which loses 1 ACL (allow Read on")]
    [InlineData("export_alt", Graceful, "export_alt, which loses its password and 1 ACL")]
    public void Takeover_writes_nothing_until_it_is_approved(string name, string spec, string message) =>
        RunWithPrincipal(name, async platform =>
        {
            await ProvideAsync(platform, "another-password");
            var before = platform.Kafka.Users.View(null);

            await platform.CommitAsync(File, Manifest(spec));
            platform.Platform.Kill("worker");
            await platform.WaitAsync(minutes: 10);

            Assert.Equal(before, platform.Kafka.Users.View(null));
            Assert.True(platform.Kafka.Accepts(name, Legacy));
            Assert.Contains(message, platform.BlockOf(Export)?.Explanation, StringComparison.Ordinal);
            Assert.StartsWith($"takeover={name} until ", platform.SuggestionOf(Export), StringComparison.Ordinal);

            await platform.AnnotateAsync(Export, platform.SuggestionOf(Export));

            AssertReady(platform);
            Assert.False(platform.Kafka.Accepts(name, Legacy) && HasAcl(platform.Kafka, name));
        });

    [Theory]
    [SoakData(ReadsLedger)]
    [InlineData($"{Provided}, {ReadsLedger}")]
    public void Adoption_that_takes_nothing_away_needs_no_approval(string spec) =>
        RunWithPrincipal("export", async platform =>
        {
            await ProvideAsync(platform, Legacy);

            await platform.CommitAsync(File, Manifest(spec));

            AssertReady(platform);
            Assert.True(platform.Kafka.Accepts("export", Legacy) && HasAcl(platform.Kafka, "export"));
            Assert.Empty(platform.Records);
        });

    [Theory]
    [InlineData("export", ReadsLedger, $"{Generated}, {ReadsLedger}")]
    [SoakData("export_alt", Generated, Graceful)]
    public void Edit_that_takes_over_a_password_waits_and_a_revert_cancels_it(string name, string spec, string next) =>
        RunWithPrincipal(name, async platform =>
        {
            await platform.CommitAsync(File, Manifest(spec));
            await platform.CommitAsync(File, Manifest(next));
            Assert.Equal(NeededApproval.Code, platform.BlockOf(Export)?.Code);

            await platform.CommitAsync(File, Manifest(spec));

            AssertReady(platform);
            Assert.True(platform.Kafka.Accepts(name, Legacy) && HasAcl(platform.Kafka, name));
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Removed_ACL_of_an_applied_user_does_not_wait_with_the_takeover_of_its_password(bool isLater) =>
        RunWithPrincipal("export", async platform =>
        {
            await platform.CommitAsync(File, Manifest(ReadsLedger));
            if (isLater)
                await platform.CommitAsync(File, Manifest($"{Generated}, {ReadsLedger}"));

            await platform.CommitAsync(File, Manifest(Generated));

            Assert.Equal(NeededApproval.Code, platform.BlockOf(Export)?.Code);
            Assert.True(platform.Kafka.Accepts("export", Legacy));
            Assert.False(HasAcl(platform.Kafka, "export"));
        });

    [Fact]
    public void Takeover_waits_on_a_cluster_that_allows_data_loss() => RunWithPrincipal("export", async platform =>
        {
            var throwaway = platform.Head[ClusterFile].Replace("  version:", "  allowDataLoss: true\n  version:");
            await platform.CommitAsync(ClusterFile, WithApproval(throwaway, $"allowDataLoss=true{Until}"));
            Assert.True(ThrowawayClusters.AllowsLoss(platform.Find(Cluster)));

            await platform.CommitAsync(File, Manifest(Generated));

            Assert.Equal(NeededApproval.Code, platform.BlockOf(Export)?.Code);
            Assert.True(platform.Kafka.Accepts("export", Legacy));
        });

    [Fact]
    public void Approval_of_another_credential_type_counts_once() => RunWithPrincipal("other", async platform =>
        {
            var withoutPassword = WithApproval(Manifest(ReadsLedger), $"authentication=none{Until}");
            await platform.CommitAsync(File, Manifest($"{Generated}, {ReadsLedger}"));
            await platform.CommitAsync(File, withoutPassword);
            Assert.Null(platform.Kafka.Users.PasswordOf("export"));

            await platform.CommitAsync(File, Manifest($"{Generated}, {ReadsLedger}"));
            await platform.CommitAsync(File, withoutPassword);
            await platform.WaitAsync(minutes: 10);
            Assert.NotNull(platform.Kafka.Users.PasswordOf("export"));

            await platform.AnnotateAsync(Export, platform.SuggestionOf(Export));
            Assert.Null(platform.Kafka.Users.PasswordOf("export"));
            AssertReady(platform);
        });

    [Theory]
    [InlineData(true)]
    [SoakData(false)]
    public void Removed_ACL_does_not_wait_with_another_credential_type(bool isApproved) =>
        RunWithPrincipal("other", async platform =>
        {
            const string ReadsOrders = "acls: [{resource: {type: topic, name: orders}, operations: [Read]}]";
            var original = Manifest($"{Generated}, {ReadsLedger}");
            await platform.CommitAsync(File, original);
            await platform.CommitAsync(File, WithApproval(Manifest(ReadsLedger), $"authentication=none{Until}"));
            await platform.CommitAsync(File, original);
            var password = platform.Kafka.Users.PasswordOf("export")!;

            await platform.CommitAsync(File, WithApproval(Manifest(ReadsOrders), $"authentication=none{Until}"));
            await platform.WaitAsync(minutes: 10);

            Assert.Equal(NeededApproval.Code, platform.BlockOf(Export)?.Code);
            Assert.True(platform.Kafka.Accepts("export", password));
            Assert.Empty(platform.Kafka.Users.View("export")["export"].Acls);
            Assert.True(platform.Find(Export)!.IsConditionTrue("Ready"));

            if (isApproved)
                await platform.AnnotateAsync(Export, platform.SuggestionOf(Export));
            else
                await platform.CommitAsync(File, original);
            await platform.WaitAsync(minutes: 10);

            AssertReady(platform);
            Assert.Equal(!isApproved, platform.Kafka.Accepts("export", password));
            var acl = Assert.Single(platform.Kafka.Users.View("export")["export"].Acls);
            Assert.Equal(isApproved ? "orders" : "ledger", acl.Resource.Name);
        });

    [Fact]
    public void Rotated_name_keeps_its_other_ACLs_while_another_credential_type_waits() =>
        RunWithPrincipal("other", async platform =>
        {
            const string Both = "acls: [{resource: {type: topic, name: ledger}, operations: [Read, Write]}]";
            var withoutPassword = WithApproval(Manifest(ReadsLedger), $"authentication=none{Until}");
            await platform.CommitAsync(File, Manifest($"{Generated}, {Both}"));
            await platform.CommitAsync(File, withoutPassword);
            await platform.CommitAsync(File, Manifest($"{Graceful}, {Both}"));
            await platform.AnnotateAsync(Export, "1", MetadataKeys.Rotate);

            await platform.CommitAsync(File, withoutPassword);

            Assert.Equal(NeededApproval.Code, platform.BlockOf(Export)?.Code);
            Assert.Equal(ReadLedger, Assert.Single(platform.Kafka.Users.View("export_alt")["export_alt"].Acls));
        });

    [Fact]
    public void Removal_of_a_waiting_user_leaves_the_principal_unchanged() =>
        RunWithPrincipal("export", async platform =>
        {
            await platform.CommitAsync(File, Manifest(Generated));

            await platform.CommitAsync(File, null);

            Assert.Null(platform.Find(Export));
            Assert.True(platform.Kafka.Accepts("export", Legacy) && HasAcl(platform.Kafka, "export"));
        });

    [Fact]
    public void Line_that_plan_prints_approves_the_takeover_in_one_commit() =>
        RunWithPrincipal("export", async platform =>
        {
            var preview = await platform.Platform.PlanAsync(platform.Head.Add(File, Manifest(Generated)));
            var needed = Assert.Single(preview.Plan.Changes).NeededApproval;

            await platform.CommitAsync(File, WithApproval(Manifest(Generated), needed!.Result + Until));

            AssertReady(platform);
            Assert.False(platform.Kafka.Accepts("export", Legacy));
        });

    [Fact]
    public void Wait_survives_kubectl_delete_and_ends_when_Kafka_has_nothing_to_lose() =>
        RunWithPrincipal("export", async platform =>
        {
            await platform.CommitAsync(File, Manifest(Generated));
            await platform.Platform.CauseAsync(new Incident.ResourceDeleted(Export));
            await platform.WaitAsync();
            Assert.True(platform.Kafka.Accepts("export", Legacy));
            Assert.Equal(NeededApproval.Code, platform.BlockOf(Export)?.Code);

            platform.Kafka.Users.RemovePassword("export");
            platform.Kafka.Users.RemoveAcls("export", [ReadLedger]);
            await platform.WaitAsync(minutes: 10);

            AssertReady(platform);
        });

    [Fact]
    public void User_that_kubectl_deletes_gets_a_new_password_without_an_approval() =>
        RunWithPrincipal("other", async platform =>
        {
            await platform.CommitAsync(File, Manifest(Generated));
            var leaked = platform.Kafka.Users.PasswordOf("export")!;

            await platform.Platform.CauseAsync(new Incident.ResourceDeleted(Export));
            await platform.WaitAsync();

            AssertReady(platform);
            Assert.False(platform.Kafka.Accepts("export", leaked));
        });

    [Fact]
    public void Renamed_resource_removes_an_ACL_without_an_approval() => RunWithPrincipal("other", async platform =>
        {
            await platform.CommitAsync(File, Manifest($"userName: export, {Generated}, {ReadsLedger}", "former"));
            var password = platform.Kafka.Users.PasswordOf("export")!;

            await platform.CommitAsync(File, Manifest(Generated));

            AssertReady(platform);
            Assert.True(platform.Kafka.Accepts("export", password));
            Assert.False(HasAcl(platform.Kafka, "export"));
        });

    [Theory]
    [InlineData("")]
    [InlineData("allowDeletion: true")]
    public void Takeover_on_an_external_cluster_waits_although_the_manifest_requests_a_rotation(string cluster) =>
        GroupPlatform.Run(async group =>
        {
            var api = group.Platform.Environment.Kubernetes;
            group.ClusterSpec = cluster;
            await group.CommitAsync(spec: null);
            Create(group.Kafka, "export");
            var user = GroupPlatform
                .Dependent(Export, Generated)
                .Replace(
                    "metadata: {",
                    $"metadata: {{annotations: {{{MetadataKeys.Rotate}: first}}, ",
                    StringComparison.Ordinal
                );

            await group.PushAsync(spec: null, user);
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.True(group.Kafka.Accepts("export", Legacy) && HasAcl(group.Kafka, "export"));

            await SimulatedApprover.ApproveAsync(api, Export);
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(3));

            var secret = await api.GetAsync(new ObjectKey(ResourceType.Secrets, "streaming", "export"), default);
            var password = Encoding.UTF8.GetString(secret!.At("data", "password")!.Value.GetBytesFromBase64());
            Assert.True(group.Kafka.Accepts("export", password));
            Assert.False(HasAcl(group.Kafka, "export"));
        });

    private static void RunWithPrincipal(string name, Func<GuardedPlatform, Task> scenario) =>
        Run(async platform =>
        {
            const string Login = "    - {name: login, port: 9094, tls: true, authentication: {type: scram-sha-512}}\n";
            await platform.CommitAsync(
                ClusterFile,
                ClusterYaml.Replace("  config:", $"{Login}  config:", StringComparison.Ordinal)
            );
            Assert.True(await platform.Platform.SettleAsync());
            Create(platform.Kafka, name);
            await platform.WaitAsync();
            await scenario(platform);
        });

    private static void Create(SimulatedKafkaCluster kafka, string name)
    {
        kafka.Users.SetPassword(name, new Password(Legacy), 4096);
        kafka.Users.AddAcls(name, [ReadLedger]);
    }

    private static bool HasAcl(SimulatedKafkaCluster kafka, string name) =>
        kafka.Users.View(name).GetValueOrDefault(name, UserView.None).Acls.Contains(ReadLedger);

    private static void AssertReady(GuardedPlatform platform)
    {
        Assert.Null(platform.BlockOf(Export));
        Assert.True(platform.Find(Export)!.IsConditionTrue("Ready"), $"{platform.Find(Export)!.At("status")}");
    }

    private static Task ProvideAsync(GuardedPlatform platform, string password) =>
        platform.Platform.CreateAsync(
            $$"""
            apiVersion: v1
            kind: Secret
            metadata: {name: provided, namespace: streaming}
            data: {password: {{Convert.ToBase64String(Encoding.UTF8.GetBytes(password))}} }
            """
        );

    private static string Manifest(string spec, string name = "export") =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata:
              name: {{name}}
              namespace: streaming
            spec: {clusterRef: {name: main}, {{spec}} }

            """;
}
