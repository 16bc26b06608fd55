using GitOpsKafka.Backup.Hosting;
using GitOpsKafka.Core.BackupProtocol;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Backups.Hosting;

public sealed class JobFileTests : IDisposable
{
    private const string Common = """ "kafka": {"bootstrap": "kafka.invalid:9092"}, "tokenFile": "token" """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("{", "cannot read the job file")]
    [InlineData("{}", "kafka")]
    [InlineData("null", "set exactly one of backup and restore")]
    [InlineData($$"""{ {{Common}}, "storage": null}""", "storage")]
    [InlineData($$"""{ {{Common}}, "storage": {}, "restore": {"id": "a"} }""", "storage.s3 and storage.path")]
    public void Invalid_job_is_rejected_with_its_path(string json, string problem)
    {
        var failure = Assert.Throws<OptionsValidationException>(() => JobFile.Read(_folder.File("job.json", json)));

        Assert.Contains("job.json", failure.Message, StringComparison.Ordinal);
        Assert.Contains(problem, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void All_problems_are_reported_together()
    {
        var failure = Assert.Throws<OptionsValidationException>(() =>
            Read(""" "interval": "00:00:00", "maxBytesPerSecond": 0, "shards": ["pod-0"] """)
        );

        Assert.Equal(3, failure.Failures.Count());
    }

    [Theory]
    [InlineData("nightly-backup-1", null, 1)]
    [InlineData("nightly-backup-1.nightly.streaming.svc", null, 1)]
    [InlineData("nightly-backup-1", 0, 0)]
    public void Shard_is_the_flag_or_the_ordinal_of_the_pod(string host, int? flag, int shard) =>
        Assert.Equal(shard, JobFile.FindShard(Read(""" "shards": ["https://a", "https://b"] """), flag, host));

    [Theory]
    [InlineData("laptop")]
    [InlineData("nightly-backup-2")]
    public void Pod_that_is_none_of_the_shards_does_not_start(string host)
    {
        var job = Read(""" "shards": ["https://a", "https://b"] """);

        var failure = Assert.Throws<OptionsValidationException>(() => JobFile.FindShard(job, configured: null, host));

        Assert.Contains("set --shard", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Token_is_read_for_each_request_and_an_empty_one_accepts_nothing()
    {
        var token = new ApiToken(_folder.File("token", "first\n"));
        Assert.True(token.Accepts("Bearer first"));

        var certificate = token.GetCertificate();
        Assert.Same(certificate, token.GetCertificate());

        _folder.File("token", "second");
        Assert.NotEqual(certificate.Subject, token.GetCertificate().Subject);
        Assert.False(token.Accepts("Bearer first"));

        _folder.File("token", "\n");
        Assert.Throws<IOException>(() => token.Accepts("Bearer "));
    }

    private BackupJob Read(string backup) =>
        JobFile.Read(
            _folder.File(
                "job.json",
                $$"""{ {{Common}}, "storage": {"path": "/backup"}, "backup": {"owner": "a", {{backup}} } }"""
            )
        );
}
