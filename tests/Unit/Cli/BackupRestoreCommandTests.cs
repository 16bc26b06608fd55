using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Backups;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class BackupRestoreCommandTests : IDisposable
{
    private readonly CliHarness _harness = new();

    [Fact]
    public async Task Dry_run_needs_no_cluster_and_writes_nothing()
    {
        await CreateAsync();
        var files = ListFiles();

        var result = await RunAsync("restore --dry-run --rename orders=orders-restored --exclude-topic pay*,audit");

        Assert.Equal(0, result.Code);
        Assert.Equal(
            """
            TOPIC    TARGET            CHECKPOINT   PARTITIONS   RECORDS   SIZE   EXPIRING   GAPS   GROUPS
            orders   orders-restored   1            2            3         89 B   3          0      1

            """,
            result.Output
        );
        Assert.StartsWith("warning: The target cluster was not checked", result.Error);
        Assert.Contains("warning: Retention deletes about 3 of the 3 records of topic orders-restored", result.Error);
        Assert.EndsWith("would restore 1 topic, 3 records (89 B), 1 group\n", result.Error);
        Assert.Equal(files, ListFiles());
    }

    [Fact]
    public async Task Dry_run_prints_json()
    {
        await CreateAsync();

        var result = await RunAsync("restore --dry-run --at-checkpoint 1 -o json");

        var plan = JsonElement.Parse(result.Output);
        Assert.Equal(1, plan.GetProperty("checkpoint").GetProperty("sequence").GetInt32());
        Assert.Equal(3, plan.GetProperty("records").GetInt32());
        Assert.Equal("payments", plan.GetProperty("topics")[1].GetProperty("target").GetString());
        Assert.Equal("billing", plan.GetProperty("groups")[0].GetString());
    }

    [Theory]
    [InlineData("shop.aivencloud.com:12345", true, false, true)]
    [InlineData(",shop.aivencloud.com:12345", false, true, true)]
    [InlineData("shop.aivencloud.com:12345", false, false, false)]
    [InlineData("kafka", true, true, false)]
    public void Restore_that_writes_ACLs_is_rejected_on_Aiven(string bootstrap, bool fence, bool acls, bool isRejected)
    {
        var settings = new RestoreSettings
        {
            Id = "undo",
            Fence = fence,
            Acls = acls,
        };

        var failure = Record.Exception(() => TargetClusterOptions.CheckProvider(bootstrap, settings));

        Assert.Equal(isRejected ? typeof(CommandException) : null, failure?.GetType());
    }

    [Theory]
    [InlineData("restore", 2, "no target cluster is specified; pass --bootstrap-servers")]
    [InlineData("restore --bootstrap-servers kafka", 2, "Cannot connect to Kafka")]
    [InlineData("restore --kafka-config client.properties", 2, "--kafka-config client.properties: no such file")]
    [InlineData("restore --dry-run --rename orders", 2, "--rename orders: expected FROM=TO")]
    [InlineData("restore --dry-run --at-time yesterday", 2, "--at-time yesterday: expected a timestamp")]
    [InlineData("restore --dry-run --at-checkpoint 1 --at-commit ab12", 2, "pass only one of")]
    [InlineData("restore --dry-run --max-bytes-per-second 0", 2, "expected a positive quantity")]
    [InlineData("restore --dry-run --id ../other", 2, "The restore ID \"../other\" is invalid")]
    [InlineData("restore --dry-run --include-topic ordres", 2, "has no topic ordres. It has orders, payments.")]
    [InlineData("cancel --bootstrap-servers 127.0.0.1:1", 2, "no restore is specified; pass --id")]
    [InlineData("cancel --bootstrap-servers 127.0.0.1:1 --id undo", 1, "has no unfinished restore undo")]
    [InlineData("offsets --id undo", 1, "has no completed restore undo")]
    public async Task Mistake_is_reported_with_a_remedy(string line, int code, string message)
    {
        await CreateAsync();

        var result = await RunAsync(line);

        Assert.Contains(message, result.Error);
        Assert.Equal(code, result.Code);
    }

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    [InlineData("\r")]
    public void Client_properties_may_have_any_line_ending(string newline)
    {
        var properties = KafkaProperties.Parse("client.properties", $"# Production{newline}client.id=nightly{newline}");

        Assert.Equal([new("client.id", "nightly")], properties);
    }

    public void Dispose() => _harness.Dispose();

    private Task<CliResult> RunAsync(string line) =>
        _harness.RunAsync(["backup", .. line.Split(' '), "--from", "backup"]);

    private string[] ListFiles() => Directory.GetFiles(_harness.Folder, "*", SearchOption.AllDirectories);

    private async Task CreateAsync()
    {
        var folder = Directory.CreateDirectory(Path.Combine(_harness.Folder, "backup")).FullName;
        using var store = ObjectStores.Open(new StorageLocation { Path = folder }, _harness.Time);
        var backup = await SampleBackup.CreateAsync(store);
        backup.CreateTopic("orders", partitions: 2);
        backup.CreateTopic("payments");
        backup.Produce("orders", 3);
        await backup.CommitAsync(checkpoint => checkpoint with { Groups = [new("billing", [new("orders", 0, 2)])] });
    }
}
