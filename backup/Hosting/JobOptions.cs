using System.ComponentModel.DataAnnotations;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>Configures the process of a backup pod or a restore pod.</summary>
internal sealed class JobOptions
{
    public const string Section = "Job";

    /// <summary>The JSON file that describes the backup or the restore. The worker generates it.</summary>
    [Required]
    public string File { get; set; } = "";

    /// <summary>
    /// The index of this shard, if the backup has several. By default, it is the number at the end of the host name,
    /// which is the ordinal of the pod.
    /// </summary>
    [Range(0, 1023)]
    public int? Shard { get; set; }
}

[OptionsValidator]
internal sealed partial class JobOptionsValidator : IValidateOptions<JobOptions>;
