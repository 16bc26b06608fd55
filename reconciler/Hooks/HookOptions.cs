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
}
