using System.Security.Cryptography;

namespace GitOpsKafka.Core.Resources.Values;

/// <summary>Hashes text for names and IDs. They are stored, so the result must never change. Pure.</summary>
public static class TextHash
{
    /// <summary>Returns the SHA-256 hash of the text in UTF-8, as 64 lowercase hexadecimal digits.</summary>
    public static string Of(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
