using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>Configures the Git webhook that notifies the reconciler of pushes.</summary>
public sealed class HookOptions
{
    public const string Section = "Hooks";

    /// <summary>
    /// The file with the secret that senders sign with. It is read again for each request, so a rotated secret takes
    /// effect immediately.
    /// </summary>
    [Required]
    public string SecretFile { get; set; } = "";

    /// <summary>The maximum size of a request body, in bytes.</summary>
    /// <value>The default is 3 MiB.</value>
    [Range(1, 64 << 20)]
    public int MaxBodyBytes { get; set; } = 3 << 20;

    /// <summary>The time limit for receiving a request body.</summary>
    /// <value>The default is 30 seconds; 1 second to 5 minutes.</value>
    [DurationRange("1s", "5m")]
    public TimeSpan ReadTimeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>How long a delivery id is kept to detect duplicates.</summary>
    /// <value>The default is 1 hour; 1 minute to 1 day.</value>
    [DurationRange("1m", "1d")]
    public TimeSpan DeduplicationWindow { get; set; } = TimeSpan.FromHours(1);

    /// <summary>The maximum number of delivery ids that are kept. The oldest id is evicted first.</summary>
    /// <value>The default is 10,000.</value>
    [Range(1, 1_000_000)]
    public int MaxDeliveryIds { get; set; } = 10_000;
}
