using System.Buffers.Text;

namespace GitOpsKafka.Backup.Capture;

internal static class TopicIds
{
    /// <summary>Formats a topic ID as Kafka's tools print it.</summary>
    public static string Format(Guid id) => Base64Url.EncodeToString(id.ToByteArray(bigEndian: true));
}
