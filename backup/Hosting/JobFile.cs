using Microsoft.Extensions.Options;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>Reads and validates the job of a pod.</summary>
internal static class JobFile
{
    /// <summary>The serializer options of the job file and of the HTTP API.</summary>
    public static JsonSerializerOptions Json { get; } = new(ResourceJson.Options) { RespectNullableAnnotations = true };

    /// <exception cref="OptionsValidationException">The file is unreadable, or the job is invalid.</exception>
    public static BackupJob Read(string path)
    {
        BackupJob? job;
        try
        {
            job = JsonSerializer.Deserialize<BackupJob>(File.ReadAllBytes(path), Json);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or JsonException)
        {
            throw Invalid([$"cannot read the job file {path}: {failure.Message}"]);
        }

        var problems = FindProblems(job).Select(problem => $"{path}: {problem}").ToList();
        return problems.Count == 0 ? job! : throw Invalid(problems);
    }

    /// <summary>Returns the index of this process among the shards of the job.</summary>
    /// <param name="configured">The value of <c>--shard</c>.</param>
    /// <exception cref="OptionsValidationException">The index is unknown, or the job has no such shard.</exception>
    public static int FindShard(BackupJob job, int? configured, string hostName)
    {
        // The ordinal counts even in a job with one shard, because a pod that is being scaled in can restart with it.
        var count = Math.Max(job.Backup?.Shards.Count ?? 0, 1);
        var shard = configured ?? ParseOrdinal(hostName);
        if (shard is null && count > 1)
            throw Invalid([$"the job has {count} shards, and host name {hostName} has no ordinal; set --shard"]);
        if (shard >= count)
            throw Invalid([$"the job has no shard {shard}; set --shard to a number below {count}"]);
        return shard ?? 0;
    }

    private static int? ParseOrdinal(string hostName) =>
        hostName.Split('.')[0].Split('-') is [_, .., var suffix]
        && int.TryParse(suffix, NumberStyles.None, CultureInfo.InvariantCulture, out var ordinal)
            ? ordinal
            : null;

    private static IEnumerable<string> FindProblems(BackupJob? job)
    {
        if ((job?.Backup is null) == (job?.Restore is null))
            yield return "set exactly one of backup and restore";
        if (job is not null && (job.Storage.S3 is null) == (job.Storage.Path is null))
            yield return "set exactly one of storage.s3 and storage.path";
        if (job?.Restore?.MaxBytesPerSecond <= 0)
            yield return "restore.maxBytesPerSecond must be positive";
        if (job?.Backup is not { } backup)
            yield break;

        if (backup.Interval <= TimeSpan.Zero)
            yield return "backup.interval must be positive";
        if (backup.Retention <= TimeSpan.Zero)
            yield return "backup.retention must be positive";
        if (backup.MaxBytesPerSecond <= 0)
            yield return "backup.maxBytesPerSecond must be positive";
        if (backup.Drill?.Interval <= TimeSpan.Zero)
            yield return "backup.drill.interval must be positive";
        foreach (var (index, shard) in backup.Shards.Index())
        {
            if (!Uri.TryCreate(shard, UriKind.Absolute, out var url) || url.Scheme != "https")
                yield return $"backup.shards[{index}] must be an https:// URL";
        }
    }

    /// <summary>Returns the exception that makes the process print the problems and exit with code 2.</summary>
    public static OptionsValidationException Invalid(IEnumerable<string> problems) =>
        new(JobOptions.Section, typeof(JobOptions), problems);
}
