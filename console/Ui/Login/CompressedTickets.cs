using System.IO.Compression;
using Microsoft.AspNetCore.Authentication;

namespace GitOpsKafka.Ui.Login;

/// <summary>
/// Compresses the session before it is encrypted, because proxies limit the size of cookies and a user can have hundreds
/// of groups. Only an authenticated cookie is decompressed. Thread-safe.
/// </summary>
internal sealed class CompressedTickets : IDataSerializer<AuthenticationTicket>
{
    public byte[] Serialize(AuthenticationTicket model)
    {
        using var compressed = new MemoryStream();
        using (var brotli = new BrotliStream(compressed, CompressionLevel.SmallestSize, leaveOpen: true))
            brotli.Write(TicketSerializer.Default.Serialize(model));
        return compressed.ToArray();
    }

    public AuthenticationTicket? Deserialize(byte[] data)
    {
        using var brotli = new BrotliStream(new MemoryStream(data), CompressionMode.Decompress);
        using var reader = new BinaryReader(brotli);
        return TicketSerializer.Default.Read(reader);
    }
}
