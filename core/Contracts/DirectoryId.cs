using System.Buffers.Text;

namespace GitOpsKafka.Core.Contracts;

/// <summary>
/// Identifies the directory in which a controller stores the metadata log. With a different disk, the controller is a
/// different voter. Immutable. Source: KIP-853.
/// </summary>
public sealed record DirectoryId(Guid Value)
{
    /// <summary>
    /// Returns the id as Kafka writes it, for example in <c>meta.properties</c>: base64url without padding.
    /// </summary>
    public override string ToString() => Base64Url.EncodeToString(Value.ToByteArray(bigEndian: true));
}
